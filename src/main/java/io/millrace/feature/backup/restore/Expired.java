package io.millrace.feature.backup.restore;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.file.FileRanges;
import io.millrace.common.text.Amounts;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.GroupEventCodec;
import io.millrace.log.backup.BatchHeaders;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordReader;
import io.millrace.log.remote.BatchScan;
import io.millrace.log.remote.CorruptChunkException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The records and committed offsets of a backup that are past their retention. Confined to one thread. */
public final class Expired {
    private static final Logger log = LoggerFactory.getLogger(Expired.class);

    private final long nowMs;
    private final GroupEventCodec codec = new GroupEventCodec();
    private final Map<PartitionId, Long> endOffsets = new HashMap<>();
    private final SortedSet<String> topics = new TreeSet<>();
    private long records;
    private long offsets;

    /** The valid part of a segment file. */
    record Segment(Path file, long sizeBytes) {}

    /** A log, with its segments in order. */
    record Log(long startOffset, List<Segment> segments) {}

    private record OffsetKey(String groupId, TopicPartition partition) {}

    /** Reads the batch headers of the expired records, and all committed offsets. */
    public Expired(BrokerConfig startup, ClusterImage image, RestoredLogs logs, long nowMs) throws IOException {
        this.nowMs = nowMs;
        BrokerConfig broker = EffectiveConfigs.ofBroker(startup, image);
        for (TopicRegistration topic : image.topicsById().values()) {
            TopicConfig config = EffectiveConfigs.ofTopic(broker, topic);
            for (int partition = 0; partition < topic.partitions().size(); partition++) {
                TopicPartition name = new TopicPartition(topic.name(), partition);
                if (topic.name().equals(InternalTopics.CONSUMER_OFFSETS)) {
                    countOffsets(logs.log(name), broker.groups().offsetsRetentionMs());
                } else if (config.cleanupDelete() && config.retentionMs() >= 0) {
                    countRecords(topic, partition, logs.log(name), config.retentionMs());
                }
            }
        }
    }

    /** Retention deletes from the start of a log, so the first batch that has not expired protects all later ones. */
    private void countRecords(TopicRegistration topic, int partition, Log found, long retentionMs) throws IOException {
        Predicate<RecordBatch> countIfExpired = batch -> {
            if (batch.isControl() || batch.nextOffset() <= found.startOffset()) {
                return true;
            }
            boolean whole = nowMs - batch.maxTimestampMs() > retentionMs;
            if (!whole && (batch.isLogAppendTime() || nowMs - batch.baseTimestampMs() <= retentionMs)) {
                return false;
            }
            // Of a batch that has expired in part, the header shows only the first record.
            records += whole ? Math.min(batch.recordCount(), batch.nextOffset() - found.startOffset()) : 1;
            topics.add(topic.name());
            endOffsets.put(new PartitionId(topic.id(), partition), batch.nextOffset());
            return whole;
        };
        for (Segment segment : found.segments()) {
            if (!BatchHeaders.visitWhile(segment.file(), segment.sizeBytes(), countIfExpired)) {
                return;
            }
        }
    }

    private void countOffsets(Log found, long retentionMs) throws IOException {
        Set<OffsetKey> expired = new HashSet<>();
        for (Segment segment : found.segments()) {
            try {
                new BatchScan()
                        .run(
                                (into, at) -> FileRanges.read(segment.file(), at, into),
                                0,
                                segment.sizeBytes(),
                                segment.file().toString(),
                                (batch, at, bytes) -> replay(batch, retentionMs, expired));
            } catch (CorruptChunkException corrupt) { // An operator can choose to start from a corrupt backup.
                log.warn("Cannot count all committed offsets that have expired: {}", corrupt.getMessage());
            }
        }
        offsets += expired.size();
    }

    private void replay(RecordBatch batch, long retentionMs, Set<OffsetKey> expired) {
        try (RecordReader reader = RecordReader.open(batch)) {
            while (!batch.isControl() && reader.next()) {
                ByteBuffer key = reader.key();
                if (key != null) {
                    codec.decode(key, reader.value()).ifPresent(event -> apply(event, retentionMs, expired));
                }
            }
        } catch (CorruptRecordException corrupt) {
            log.warn("Cannot count the committed offsets at offset {}: {}", batch.baseOffset(), corrupt.getMessage());
        }
    }

    private void apply(GroupEvent event, long retentionMs, Set<OffsetKey> expired) {
        if (event instanceof GroupEvent.OffsetForgotten forgotten) {
            expired.remove(new OffsetKey(forgotten.groupId(), forgotten.partition()));
        } else if (event instanceof GroupEvent.OffsetCommitted commit) {
            OffsetKey key = new OffsetKey(commit.groupId(), commit.partition());
            CommittedOffset committed = commit.committed();
            if (committed.expireTimestampMs().orElse(committed.commitTimestampMs() + retentionMs) <= nowMs) {
                expired.add(key);
            } else {
                expired.remove(key);
            }
        }
    }

    public boolean isEmpty() {
        return records == 0 && offsets == 0;
    }

    Map<PartitionId, Long> endOffsets() {
        return endOffsets;
    }

    /** Returns the counts as the subject of a sentence. */
    public String describe() {
        return Amounts.count(records, "record")
                + (topics.isEmpty() ? "" : " (of " + Amounts.names(List.copyOf(topics)) + ")") + " and "
                + Amounts.count(offsets, "committed offset");
    }
}
