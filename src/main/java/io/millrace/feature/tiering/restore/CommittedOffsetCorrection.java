package io.millrace.feature.tiering.restore;

import io.millrace.common.TopicPartition;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.event.GroupEvent.OffsetCommitted;
import io.millrace.coordinator.group.event.GroupEvent.OffsetForgotten;
import io.millrace.coordinator.group.event.GroupEventCodec;
import io.millrace.coordinator.restore.Correction;
import io.millrace.log.record.ControlRecord;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Rewinds committed offsets that are beyond the restored log end offset. Otherwise a group would skip the first new
 * records, unless its consumers validate leader epochs. Confined to one thread.
 */
final class CommittedOffsetCorrection implements Correction {
    /** No leader epoch, as for a log that has no records before the committed offset. */
    private static final int NO_EPOCH = -1;

    private final GroupEventCodec codec = new GroupEventCodec();
    private final Map<TopicPartition, Long> ends;
    private final Map<GroupPartition, OffsetCommitted> committedOffsets = new TreeMap<>(GroupPartition.ORDER);

    /** Offset commits of open transactions, by producer ID. */
    private final Map<Long, List<OffsetCommitted>> open = new HashMap<>();

    private record GroupPartition(String group, TopicPartition partition) {
        static final Comparator<GroupPartition> ORDER = Comparator.comparing(GroupPartition::group)
                .thenComparing(place -> place.partition().topic())
                .thenComparingInt(place -> place.partition().partition());
    }

    /**
     * Creates a correction that has read no records.
     *
     * @param ends the restored log end offsets of all partitions
     */
    CommittedOffsetCorrection(Map<TopicPartition, Long> ends) {
        this.ends = ends;
    }

    @Override
    public void accept(RecordBatch batch, ByteBuffer key, @Nullable ByteBuffer value) {
        if (batch.isControl()) {
            List<OffsetCommitted> ended = open.remove(batch.producerId());
            boolean committed = ControlRecord.parse(key, value)
                    .filter(marker -> marker.type() == ControlRecord.Type.COMMIT)
                    .isPresent();
            if (ended != null && committed) {
                ended.forEach(this::put);
            }
            return;
        }
        codec.decode(key, value).ifPresent(event -> {
            switch (event) {
                case OffsetForgotten forgotten ->
                    committedOffsets.remove(new GroupPartition(forgotten.groupId(), forgotten.partition()));
                case OffsetCommitted committed
                when batch.isTransactional() ->
                    open.computeIfAbsent(batch.producerId(), first -> new ArrayList<>())
                            .add(committed);
                case OffsetCommitted committed -> put(committed);
                default -> {}
            }
        });
    }

    private void put(OffsetCommitted committed) {
        committedOffsets.put(new GroupPartition(committed.groupId(), committed.partition()), committed);
    }

    @Override
    public void addTo(RecordBatchBuilder batch) {
        for (OffsetCommitted position : committedOffsets.values()) {
            Long end = ends.get(position.partition());
            if (end != null && position.committed().offset() > end) {
                EncodedEvent record = codec.encode(rewindTo(end, position));
                batch.append(position.committed().commitTimestampMs(), record.key(), record.value());
            }
        }
    }

    private static OffsetCommitted rewindTo(long end, OffsetCommitted position) {
        CommittedOffset committed = position.committed();
        return new OffsetCommitted(
                position.groupId(),
                position.partition(),
                new CommittedOffset(
                        committed.topicId(),
                        end,
                        NO_EPOCH,
                        committed.metadata(),
                        committed.commitTimestampMs(),
                        committed.expireTimestampMs()));
    }
}
