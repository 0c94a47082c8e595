package io.millrace.feature.mirror.runtime;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.compare.RecordChecksum;
import io.millrace.security.access.AclEntry;
import io.millrace.security.quota.QuotaChange;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The source cluster of one link. Implementations must be thread-safe. Futures complete on the caller's context and
 * fail with a {@link MirrorSourceException} that has a human-readable message.
 */
public interface MirrorSource extends AutoCloseable {
    /** Returns the topics that match a filter, excluding internal topics. */
    Future<List<RemoteTopic>> topics(Predicate<String> names);

    /**
     * Returns the given topics that the source confirms do not exist. A topic that the link is not authorized to
     * describe is not included.
     */
    Future<Set<String>> absent(List<String> topics);

    /** Returns the size in bytes of one replica of each topic, if the source reports it. */
    Future<Map<String, Long>> sizes(List<String> topics);

    /** Lists the source's groups. */
    Future<List<RemoteGroup>> groups();

    /** Committed offsets by partition; for a share group, the first record that is not acknowledged. */
    Future<PerGroup<Map<TopicPartition, RemoteOffset>>> offsets(List<RemoteGroup> groups);

    /** The pages of a share group's record states that begin at these offsets; none if the source has only start offsets. */
    Future<Map<TopicPartition, ByteBuffer>> sharePages(String group, Map<TopicPartition, Long> fromOffsets);

    /** Whether each group has members. */
    Future<PerGroup<Boolean>> active(List<RemoteGroup> groups);

    /** The configs that are set on groups, including groups that have configs and do not exist yet. */
    Future<PerGroup<Map<String, String>>> groupConfigs(Predicate<String> names);

    /** Returns the names of the users with passwords; empty if the source does not report them. */
    Future<List<String>> users();

    /** Returns the source's ACLs, excluding types that this broker does not support. */
    Future<List<AclEntry>> acls();

    /** Whether {@link #acls} failed because the source has no authorizer, and so no ACLs. */
    boolean hasNoAuthorizer(Throwable failure);

    /** Returns the source's client quotas. */
    Future<List<QuotaChange>> quotas();

    /** Returns the end offsets visible to consumers. */
    Future<Map<TopicPartition, Long>> endOffsets(List<TopicPartition> partitions);

    /** The last stable offsets of partitions. */
    Future<Map<TopicPartition, Long>> lastStableOffsets(List<TopicPartition> partitions);

    /** The offset of the first committed record in each range that has one. No range may end after the last stable offset. */
    Future<Map<TopicPartition, Long>> firstCommitted(Map<TopicPartition, OffsetRange> ranges);

    /** The committed offsets of {@code mirror back}, once none is pending in a transaction; empty if the link may not describe them. */
    Future<Map<TopicPartition, RemoteOffset>> failbackProgress();

    /** The log start offsets of partitions. */
    Future<Map<TopicPartition, Long>> logStartOffsets(List<TopicPartition> partitions);

    /** The current leader epochs of partitions. A source that does not report them returns none. */
    Future<Map<TopicPartition, Integer>> leaderEpochs(List<TopicPartition> partitions);

    /** Checksums of the records in a range of each partition. Partitions that could not be read in time are missing. */
    Future<Map<TopicPartition, List<RecordChecksum>>> checksums(Map<TopicPartition, OffsetRange> ranges);

    /** Pauses or throttles the fetches of this broker; {@link MirrorOptions#UNTHROTTLED} for no throttle. */
    void setThrottle(boolean paused, long maxBytesPerSecond);

    /** Returns the offsets up to which the local and source logs have the same records. */
    Future<Map<TopicPartition, Long>> divergenceOffsets(Map<TopicPartition, LogEndAndEpoch> here);

    /** Starts fetching for a partition. */
    void startFetching(MirroredPartition partition);

    /** Stops fetching for a partition and discards fetches in flight. */
    void stopFetching(MirroredPartition partition);

    /** Returns whether the source is closed, in which case failures are expected. */
    boolean isClosed();

    /** Closes all connections. */
    @Override
    void close();

    /**
     * A topic at the source. Immutable.
     *
     * @param settings the effective configs, by Kafka's names; empty if the link may not describe them
     * @param explicit the keys that are set on the topic itself
     */
    record RemoteTopic(
            TopicId id,
            String name,
            int partitions,
            int replicationFactor,
            Map<String, String> settings,
            Set<String> explicit) {}

    /**
     * A group at the source. Immutable.
     *
     * @param kind the Kafka group type: consumer, classic, share or streams
     * @param active whether it has members; empty before Kafka 2.6, which does not list that
     */
    record RemoteGroup(String id, String kind, Optional<Boolean> active) {
        public boolean isShare() {
            return kind.equals("share");
        }
    }

    /**
     * The results of one request for multiple groups, which fail independently. Immutable.
     *
     * @param failed the error message by group
     */
    record PerGroup<T>(Map<String, T> found, Map<String, String> failed) {}

    /**
     * A group's committed offset at the source. Immutable.
     *
     * @param lag the records that a share group has not completed; -1 if unknown
     */
    record RemoteOffset(long offset, int leaderEpoch, String metadata, long lag) {
        public RemoteOffset(long offset, int leaderEpoch, String metadata) {
            this(offset, leaderEpoch, metadata, -1);
        }
    }
}
