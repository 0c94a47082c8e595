package io.millrace.feature.mirror.cli;

import java.util.HashMap;
import java.util.Map;
import java.util.Map.Entry;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/**
 * Translates local offsets to the offsets of the same records in the cluster that they were written back to. Offsets
 * are equal up to the cut-over; after it, transaction markers shift them. Owned by one thread; bounded per partition.
 */
final class FailbackOffsetTranslator {
    private static final int KNOWN_MAX = 10_000;
    /**
     * Enough for any log, because each pair is twice as far from the end as the previous one. Together they fit in the
     * metadata of a committed offset.
     */
    private static final int MARKS_MAX = 40;

    private final Map<TopicPartition, Known> partitions = new HashMap<>();

    /** The end of the range that both logs share, and the local-to-remote offset pairs after it. */
    private record Known(long sharedEnd, TreeMap<Long, Long> behind) {}

    /**
     * Starts from the progress of an earlier run.
     *
     * @param marks an earlier result of {@link #marks}, or just the divergence offset
     */
    void begin(TopicPartition partition, String marks, long next, long nextThere) {
        String[] parts = marks.split(" ", -1);
        TreeMap<Long, Long> behind = new TreeMap<>();
        for (int index = 1; index < parts.length; index++) {
            String[] offsets = parts[index].split(":", -1);
            behind.put(Long.parseLong(offsets[0]), Long.parseLong(offsets[1]));
        }
        behind.put(next, nextThere);
        partitions.put(partition, new Known(Long.parseLong(parts[0]), behind));
    }

    /** Returns the divergence offset in a result of {@link #marks}. */
    static long sharedEnd(String marks) {
        return Long.parseLong(marks.split(" ", 2)[0]);
    }

    /** A pair of corresponding offsets in the two logs. */
    record Mark(long here, long there) {}

    /** Returns the last pair in a result of {@link #marks}. */
    static Mark last(String marks) {
        String[] parts = marks.split(" ", 3);
        if (parts.length < 2) {
            return new Mark(sharedEnd(marks), sharedEnd(marks));
        }
        String[] offsets = parts[1].split(":", 2);
        return new Mark(Long.parseLong(offsets[0]), Long.parseLong(offsets[1]));
    }

    /** Encodes the state needed for a restart: the divergence offset and a few offset pairs, mostly near the end. */
    String marks(TopicPartition partition) {
        Known known = partitions.get(partition);
        if (known == null) {
            return "";
        }
        StringBuilder text = new StringBuilder().append(known.sharedEnd());
        Entry<Long, Long> mark = known.behind().lastEntry();
        long end = mark.getKey();
        for (int count = 0; mark != null && count < MARKS_MAX; count++) {
            text.append(' ').append(mark.getKey()).append(':').append(mark.getValue());
            long distance = Math.max(1, 2 * (end - mark.getKey()));
            mark = known.behind().floorEntry(end - distance);
        }
        return text.toString();
    }

    /** Notes that all records before {@code next} are before {@code nextThere} in the other cluster. */
    void add(TopicPartition partition, long next, long nextThere) {
        Known known = partitions.get(partition);
        if (known != null) {
            known.behind().put(next, nextThere);
            if (known.behind().size() > KNOWN_MAX) {
                known.behind().pollFirstEntry();
            }
        }
    }

    /** Translates a committed offset. The result never skips the group's next record and precedes it by only a few. */
    long of(TopicPartition partition, long offset) {
        Known known = partitions.get(partition);
        if (known == null || offset <= known.sharedEnd()) {
            return offset;
        }
        Entry<Long, Long> before = known.behind().floorEntry(offset);
        return before == null ? known.sharedEnd() : before.getValue();
    }
}
