package io.millrace.fault.churn;

import io.millrace.fault.history.Violation;
import io.millrace.fault.history.Violation.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The records that were sent to one partition, and the requests to delete them. Any thread may add; checks run while none does. */
final class PartitionLedger {
    /** More than a record with its batch header takes beyond its value. */
    private static final int OVERHEAD_BYTES = 150;

    private final ChurnTopic topic;
    private final TopicPartition partition;
    private final NavigableMap<Long, SentRecord> sent = new ConcurrentSkipListMap<>();
    private final Queue<Deletion> deletions = new ConcurrentLinkedQueue<>();

    private record Deletion(long beforeOffset, Attempt attempt) {}

    PartitionLedger(ChurnTopic topic, int partition) {
        this.topic = topic;
        this.partition = new TopicPartition(topic.topic(), partition);
    }

    TopicPartition partition() {
        return partition;
    }

    void add(SentRecord record) {
        sent.put(record.id, record);
    }

    void addDeletion(long beforeOffset, Attempt attempt) {
        deletions.add(new Deletion(beforeOffset, attempt));
    }

    /** Returns the offset after the last record that was given one. */
    long knownEndOffset() {
        return sent.descendingMap().values().stream()
                .filter(record -> record.offset != SentRecord.NO_OFFSET)
                .mapToLong(record -> record.offset + 1)
                .findFirst()
                .orElse(0);
    }

    /** Returns the highest offset that a deletion had requested by a time, whether or not it was acknowledged. */
    long possibleLogStart(long time) {
        return logStart(attempt -> attempt.isPossibleAt(time));
    }

    private long logStart(Predicate<Attempt> counts) {
        return deletions.stream()
                .filter(deletion -> counts.test(deletion.attempt))
                .mapToLong(Deletion::beforeOffset)
                .max()
                .orElse(0);
    }

    /** Returns the commits of the transactions of which a record was read. */
    Set<Attempt> commitsIn(ReadPartition read) {
        Set<Attempt> commits = new HashSet<>();
        for (ReadPartition.Entry entry : read.records()) {
            SentRecord record = sent.get(entry.id());
            if (record != null && record.commit != null) {
                commits.add(record.commit);
            }
        }
        return commits;
    }

    /**
     * Compares a read with what had been requested and acknowledged at a time.
     *
     * @param visibleCommits the result of {@link #commitsIn} for all partitions
     */
    List<Violation> check(ReadPartition read, Set<Attempt> visibleCommits, long time) {
        List<Violation> found = new ArrayList<>();
        long certainStart = logStart(attempt -> attempt.isCertainAt(time));
        if (read.logStartOffset() < certainStart) {
            found.add(violation(
                    Kind.RESURRECTED,
                    "the log starts at %s, but records before %s were deleted"
                            .formatted(read.logStartOffset(), certainStart)));
        }
        Map<Long, SentRecord> present = checkPresent(read, time, found);
        checkMissing(present, visibleCommits, time, found);
        return found;
    }

    private Map<Long, SentRecord> checkPresent(ReadPartition read, long time, List<Violation> found) {
        Map<Long, SentRecord> present = new HashMap<>();
        Map<SentRecord.Writer, Long> lastIds = new EnumMap<>(SentRecord.Writer.class);
        for (ReadPartition.Entry entry : read.records()) {
            SentRecord record = sent.get(entry.id());
            if (record == null) {
                found.add(violation(Kind.RESURRECTED, entry + " was deleted, truncated or sent to another partition"));
            } else if (!record.send.isPossibleAt(time)) {
                found.add(violation(Kind.INVENTED, record + " had not been sent yet"));
            } else if (present.put(record.id, record) != null) {
                found.add(violation(Kind.DUPLICATED, record + " is there again at offset " + entry.offset()));
            } else if (record.offset != SentRecord.NO_OFFSET && record.offset != entry.offset()) {
                found.add(violation(Kind.OFFSET_REUSED, record + " is at offset " + entry.offset()));
            } else if (record.commit != null && !record.commit.isPossibleAt(time)) {
                found.add(violation(Kind.ABORTED_READ, record + " was not committed"));
            } else if (record.send.isCertainAt(time)
                    && lastIds.merge(record.writer, record.id, Math::max) > record.id) {
                SentRecord later = present.get(lastIds.get(record.writer));
                found.add(violation(Kind.REORDERED, record + " follows " + later + ", which its producer sent later"));
            }
        }
        return present;
    }

    /** Goes from the newest record to the oldest, because retention and compaction excuse a record by what follows it. */
    private void checkMissing(
            Map<Long, SentRecord> present, Set<Attempt> visibleCommits, long time, List<Violation> found) {
        long possibleStart = possibleLogStart(time);
        Map<String, Long> oldestPresent = present.values().stream()
                .filter(record -> record.valueBytes != SentRecord.TOMBSTONE)
                .collect(Collectors.toMap(record -> record.key, record -> record.id, Math::min));
        Set<String> settledKeys = new HashSet<>();
        Set<String> deletedKeys = new HashSet<>();
        long newerBytes = 0;
        for (SentRecord record : sent.descendingMap().values()) {
            if (!record.send.isPossibleAt(time)) {
                continue;
            }
            if (record.valueBytes == SentRecord.TOMBSTONE) {
                deletedKeys.add(record.key);
            }
            boolean isPromised = record.isPromisedAt(time);
            boolean isMissing = !present.containsKey(record.id) && record.offset >= possibleStart;
            boolean isExpired = topic == ChurnTopic.RETAINED && newerBytes >= ChurnTopic.RETENTION_BYTES;
            boolean isSuperseded = topic == ChurnTopic.COMPACTED && settledKeys.contains(record.key);
            boolean isKeyDeleted = topic == ChurnTopic.COMPACTED && deletedKeys.contains(record.key);
            if (isMissing && !isExpired && !isSuperseded) {
                if (isPromised && !isKeyDeleted) {
                    found.add(violation(Kind.LOST, record.toString()));
                } else if (isPromised && oldestPresent.getOrDefault(record.key, Long.MAX_VALUE) < record.id) {
                    found.add(violation(Kind.RESURRECTED, "an older value is there without " + record));
                } else if (record.commit != null && visibleCommits.contains(record.commit)) {
                    found.add(violation(Kind.TORN_TRANSACTION, record + " is missing from its transaction"));
                }
            }
            if (isPromised || present.containsKey(record.id)) {
                settledKeys.add(record.key);
            }
            newerBytes += record.valueBytes + OVERHEAD_BYTES;
        }
    }

    private Violation violation(Kind kind, String detail) {
        return new Violation(kind, partition.toString(), detail);
    }

    /** Continues the history from a crash at a time. A record that recovery discarded must not come back later. */
    void rewindTo(long time, ReadPartition recovered) {
        Set<Long> present =
                recovered.records().stream().map(ReadPartition.Entry::id).collect(Collectors.toSet());
        boolean keepsAll = topic == ChurnTopic.SPREAD || topic == ChurnTopic.RECREATED;
        sent.values()
                .removeIf(record -> !record.send.isPossibleAt(time)
                        || (keepsAll && !present.contains(record.id) && !record.isPromisedAt(time)));
        for (SentRecord record : sent.values()) {
            record.send.rewindTo(time);
            if (record.commit != null) {
                record.commit.rewindTo(time);
            }
        }
        deletions.forEach(deletion -> deletion.attempt.rewindTo(time));
    }

    /** Bounds the memory and the cost of a check, by dropping the records whose deletion was acknowledged. */
    void forgetDeleted(long time) {
        long certainStart = logStart(attempt -> attempt.isCertainAt(time));
        sent.values().removeIf(record -> record.offset != SentRecord.NO_OFFSET && record.offset < certainStart);
        deletions.removeIf(deletion -> deletion.beforeOffset < certainStart);
    }
}
