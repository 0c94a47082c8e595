package io.millrace.coordinator.group.offset;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.common.GroupSizes;
import io.millrace.coordinator.group.event.CommittedOffset;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The committed offsets of one group, in parallel arrays: 28 bytes for each offset instead of six objects. Owned by the worker of
 * its shard.
 *
 * <p>Rows are in the order of insertion, except that the last row takes the place of a removed one. A small table is searched
 * sequentially. A large one has a hash index with linear probing.
 */
final class OffsetTable {

    /** Bytes that one more offset without metadata is expected to cost, with spare capacity and index. */
    static final int ROW_ESTIMATE_BYTES = 40;

    private static final int TABLE_BYTES = 80;
    private static final int EXTRA_BYTES = 24;
    private static final int MAX_ROWS_WITHOUT_INDEX = 64;

    // The columns of a row in {@code numbers}. The first holds the partition in its high half and the leader epoch in
    // its low half.
    private static final int PARTITION_AND_EPOCH = 0;
    private static final int OFFSET = 1;
    private static final int COMMIT_TIME = 2;
    private static final int COLUMNS = 3;

    private static final int[] NO_INDEX = new int[0];
    private static final Extra[] NO_EXTRAS = new Extra[0];

    private final TopicRefs refs;
    private TopicRefs.Ref[] topics = new TopicRefs.Ref[0];
    private long[] numbers = new long[0];

    /** Empty until a row has an extra. */
    private @Nullable Extra[] extras = NO_EXTRAS;

    /** Each slot holds a row plus one, or 0 when it is free. At least a third of the slots are free. */
    private int[] index = NO_INDEX;

    private int size;
    private long extraBytes;

    /**
     * The number of rows whose topic differs from the previous row's. At least the number of topics, and normally equal
     * to it.
     */
    private int topicRuns;

    /** The fields that most commits leave empty. */
    private record Extra(String metadata, Optional<Long> expireTimestampMs) {

        long heapBytes() {
            return extraBytes(metadata, expireTimestampMs.isPresent());
        }
    }

    OffsetTable(TopicRefs refs) {
        this.refs = refs;
    }

    /** The bytes that a row holds in addition to its columns. */
    static long extraBytes(String metadata, boolean expires) {
        return metadata.isEmpty() && !expires ? 0 : EXTRA_BYTES + HeapSizes.of(metadata) + (expires ? 40 : 0);
    }

    void put(TopicPartition partition, CommittedOffset offset) {
        int row = rowOf(partition);
        if (row < 0) {
            row = append(partition, offset.topicId());
        } else if (!topics[row].id().equals(offset.topicId())) {
            refs.release(topics[row]);
            setTopic(row, refs.retain(partition.topic(), offset.topicId()));
        }
        numbers[row * COLUMNS + PARTITION_AND_EPOCH] =
                (long) partition.partition() << Integer.SIZE | Integer.toUnsignedLong(offset.leaderEpoch());
        numbers[row * COLUMNS + OFFSET] = offset.offset();
        numbers[row * COLUMNS + COMMIT_TIME] = offset.commitTimestampMs();
        boolean plain =
                offset.metadata().isEmpty() && offset.expireTimestampMs().isEmpty();
        setExtra(row, plain ? null : new Extra(offset.metadata(), offset.expireTimestampMs()));
    }

    private int append(TopicPartition partition, TopicId topicId) {
        if (size == topics.length) {
            resize(capacityFor(size));
        }
        int row = size++;
        topics[row] = refs.retain(partition.topic(), topicId);
        topicRuns += startsRun(row);
        numbers[row * COLUMNS + PARTITION_AND_EPOCH] = (long) partition.partition() << Integer.SIZE;
        link(row);
        return row;
    }

    void remove(TopicPartition partition) {
        int row = rowOf(partition);
        if (row < 0) {
            return;
        }
        unlink(row);
        refs.release(topics[row]);
        setExtra(row, null);
        topicRuns -= startsRun(size - 1);
        int last = --size;
        if (row != last) {
            unlink(last);
            setTopic(row, topics[last]);
            System.arraycopy(numbers, last * COLUMNS, numbers, row * COLUMNS, COLUMNS);
            setExtra(row, extraAt(last));
            setExtra(last, null);
            link(row);
        }
        if (capacityFor(size) <= topics.length / 2) {
            resize(capacityFor(size));
        }
    }

    private void setTopic(int row, TopicRefs.Ref topic) {
        topicRuns -= startsRun(row) + startsRun(row + 1);
        topics[row] = topic;
        topicRuns += startsRun(row) + startsRun(row + 1);
    }

    private int startsRun(int row) {
        return row < size && (row == 0 || !topics[row].equals(topics[row - 1])) ? 1 : 0;
    }

    Optional<CommittedOffset> find(TopicPartition partition) {
        int row = rowOf(partition);
        return row < 0 ? Optional.empty() : Optional.of(offsetAt(row));
    }

    /** Returns the bytes by which the table grows if a partition gets an offset with this many extra bytes. */
    long growth(TopicPartition partition, long newExtraBytes) {
        int row = rowOf(partition);
        if (row < 0) {
            return ROW_ESTIMATE_BYTES + newExtraBytes;
        }
        Extra extra = extraAt(row);
        return newExtraBytes - (extra == null ? 0 : extra.heapBytes());
    }

    boolean contains(TopicPartition partition) {
        return rowOf(partition) >= 0;
    }

    /** The action must not change the table. */
    void forEach(Predicate<String> ofTopics, BiConsumer<TopicPartition, CommittedOffset> action) {
        for (int row = 0; row < size; row++) {
            if (ofTopics.test(topics[row].name())) {
                action.accept(new TopicPartition(topics[row].name(), partitionAt(row)), offsetAt(row));
            }
        }
    }

    int size() {
        return size;
    }

    long heapBytes() {
        long slots = (long) topics.length + extras.length + index.length;
        return TABLE_BYTES
                + slots * Integer.BYTES
                + (long) numbers.length * Long.BYTES
                + extraBytes
                + (long) topicRuns * GroupSizes.TOPIC_IN_SUMMARY;
    }

    private CommittedOffset offsetAt(int row) {
        Extra extra = extraAt(row);
        return new CommittedOffset(
                topics[row].id(),
                numbers[row * COLUMNS + OFFSET],
                (int) numbers[row * COLUMNS + PARTITION_AND_EPOCH],
                extra == null ? "" : extra.metadata(),
                numbers[row * COLUMNS + COMMIT_TIME],
                extra == null ? Optional.empty() : extra.expireTimestampMs());
    }

    private int partitionAt(int row) {
        return (int) (numbers[row * COLUMNS + PARTITION_AND_EPOCH] >> Integer.SIZE);
    }

    private @Nullable Extra extraAt(int row) {
        return extras.length == 0 ? null : extras[row];
    }

    private void setExtra(int row, @Nullable Extra extra) {
        Extra before = extraAt(row);
        if (before == null && extra == null) {
            return;
        }
        if (extras.length == 0) {
            extras = new Extra[topics.length];
        }
        extras[row] = extra;
        extraBytes += (extra == null ? 0 : extra.heapBytes()) - (before == null ? 0 : before.heapBytes());
    }

    /** Grows by an eighth: most groups reach their size with their first commit and keep it. */
    private static int capacityFor(int rows) {
        return rows + rows / 8 + 2;
    }

    private void resize(int capacity) {
        topics = Arrays.copyOf(topics, capacity);
        numbers = Arrays.copyOf(numbers, capacity * COLUMNS);
        extras = extras.length == 0 ? NO_EXTRAS : Arrays.copyOf(extras, capacity);
        index = capacity <= MAX_ROWS_WITHOUT_INDEX ? NO_INDEX : new int[capacity + capacity / 2];
        for (int row = 0; row < size; row++) {
            link(row);
        }
    }

    private int rowOf(TopicPartition partition) {
        if (index.length == 0) {
            for (int row = 0; row < size; row++) {
                if (holds(row, partition)) {
                    return row;
                }
            }
            return -1;
        }
        int slot = homeSlot(partition.topic(), partition.partition());
        while (index[slot] != 0 && !holds(index[slot] - 1, partition)) {
            slot = next(slot);
        }
        return index[slot] - 1;
    }

    private boolean holds(int row, TopicPartition partition) {
        return partitionAt(row) == partition.partition() && topics[row].name().equals(partition.topic());
    }

    private void link(int row) {
        if (index.length > 0) {
            index[slotWith(0, row)] = row + 1;
        }
    }

    /** Frees the slot of a row, and links the rows after it again so that the gap does not end their probe sequences. */
    private void unlink(int row) {
        if (index.length == 0) {
            return;
        }
        int freed = slotWith(row + 1, row);
        index[freed] = 0;
        for (int slot = next(freed); index[slot] != 0; slot = next(slot)) {
            int displaced = index[slot] - 1;
            index[slot] = 0;
            link(displaced);
        }
    }

    /** The first slot with this content in the probe sequence of a row. */
    private int slotWith(int content, int row) {
        int slot = homeSlot(topics[row].name(), partitionAt(row));
        while (index[slot] != content) {
            slot = next(slot);
        }
        return slot;
    }

    private int homeSlot(String topic, int partition) {
        long hash =
                ((long) topic.hashCode() << Integer.SIZE | Integer.toUnsignedLong(partition)) * 0x9E37_79B9_7F4A_7C15L;
        return (int) (((hash >>> Integer.SIZE) * index.length) >>> Integer.SIZE);
    }

    private int next(int slot) {
        return slot + 1 == index.length ? 0 : slot + 1;
    }
}
