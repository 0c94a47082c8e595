package io.millrace.kafka.api.data;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import java.util.Comparator;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;

/**
 * One partition of a fetch session: the next read and the state last sent to the client. Owned by its {@link
 * FetchSession}.
 *
 * <p>The read is cached, so that unchanged partitions of a large session cost nothing per request.
 */
final class FetchTarget {
    /** Identifies a partition within a session: by public topic ID if the request version has one, otherwise by name. */
    record Key(TopicId topicId, String topic, int partition) implements Comparable<Key> {
        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::topicId).thenComparing(Key::topic).thenComparingInt(Key::partition);

        /** Keeps a hash map fast if a client sends colliding keys. */
        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    private static final long NEVER_SENT = -1;

    private final Key key;
    private PartitionRead read;
    private long sentHighWatermark = NEVER_SENT;
    private long sentLogStartOffset = NEVER_SENT;
    private boolean wasAuthorized;

    FetchTarget(Key key, FetchPartition wanted) {
        this.key = key;
        this.read = read(key, wanted);
    }

    Key key() {
        return key;
    }

    /** Gives the read its storage ID. Call for every fetch, because a session can outlive a restore under another name. */
    void resolve(ClusterImage image) {
        TopicId id = image.storageId(key.topicId());
        if (!id.equals(read.topicId())) {
            read = new PartitionRead(
                    id,
                    read.topic(),
                    read.partition(),
                    read.offset(),
                    read.maxBytes(),
                    read.currentLeaderEpoch(),
                    read.lastFetchedEpoch());
        }
    }

    PartitionRead read() {
        return read;
    }

    /** Returns whether the client was ever authorized for this partition, and so knows the topic. */
    boolean wasAuthorized() {
        return wasAuthorized;
    }

    /** Applies the client's new fetch parameters. */
    void update(FetchPartition wanted) {
        read = read(key, wanted);
    }

    private static PartitionRead read(Key key, FetchPartition wanted) {
        return new PartitionRead(
                key.topicId(),
                key.topic(),
                wanted.partition(),
                wanted.fetchOffset(),
                Math.max(0, wanted.partitionMaxBytes()),
                wanted.currentLeaderEpoch(),
                wanted.lastFetchedEpoch());
    }

    /**
     * Records the state that is about to be sent.
     *
     * @return whether there is anything new for the client
     */
    boolean updateSentState(PartitionData answer) {
        boolean failed = answer.errorCode() != Errors.NONE.code();
        wasAuthorized |= !failed;
        boolean news = failed
                || sizeBytes(answer.records()) > 0
                || answer.highWatermark() != sentHighWatermark
                || answer.logStartOffset() != sentLogStartOffset
                || answer.divergingEpoch().epoch() >= 0
                || answer.preferredReadReplica() >= 0;
        // After an error, the full state is sent again.
        sentHighWatermark = failed ? NEVER_SENT : answer.highWatermark();
        sentLogStartOffset = answer.logStartOffset();
        return news;
    }

    static int sizeBytes(BaseRecords records) {
        return records == null ? 0 : records.sizeInBytes();
    }
}
