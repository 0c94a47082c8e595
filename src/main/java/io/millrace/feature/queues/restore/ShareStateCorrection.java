package io.millrace.feature.queues.restore;

import io.millrace.common.PartitionId;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.restore.Correction;
import io.millrace.feature.queues.coordinator.RecordState;
import io.millrace.feature.queues.coordinator.ShareEvent;
import io.millrace.feature.queues.coordinator.ShareEventCodec;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.coordinator.StoredRun;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Resets share group state beyond the restored log end offset, because new records will reuse those offsets. Confined
 * to one thread.
 */
public final class ShareStateCorrection implements Correction {
    private final ShareEventCodec codec = new ShareEventCodec();
    private final Map<PartitionId, Long> ends;
    private final Map<ShareKey, Progress> shares = new TreeMap<>(Comparator.comparing(ShareKey::groupId)
            .thenComparing(key -> key.topicId().toString())
            .thenComparingInt(ShareKey::partition));

    private long lastTimestampMs = RecordBatch.NO_TIMESTAMP;

    /**
     * A share group's progress in a partition.
     *
     * @param number the number of the last snapshot
     * @param last the highest offset that has stored state
     */
    private record Progress(int number, int leaderEpoch, long startOffset, long last) {
        Progress with(int epoch, long start, List<StoredRun> runs) {
            long known = runs.stream().mapToLong(StoredRun::last).reduce(last, Math::max);
            return new Progress(
                    number, Math.max(leaderEpoch, epoch), start == ShareState.UNSET ? startOffset : start, known);
        }
    }

    /**
     * Creates a correction that has read no records.
     *
     * @param ends the restored log end offsets of all partitions
     */
    public ShareStateCorrection(Map<PartitionId, Long> ends) {
        this.ends = ends;
    }

    @Override
    public void accept(RecordBatch batch, ByteBuffer key, @Nullable ByteBuffer value) {
        lastTimestampMs = Math.max(lastTimestampMs, batch.maxTimestampMs());
        codec.decode(key, value).ifPresent(this::accept);
    }

    private void accept(ShareEvent event) {
        switch (event) {
            case ShareEvent.Snapshot snapshot -> {
                ShareState state = snapshot.state();
                Progress begun = new Progress(snapshot.number(), state.leaderEpoch(), state.startOffset(), -1);
                shares.put(snapshot.key(), begun.with(state.leaderEpoch(), state.startOffset(), state.runs()));
            }
            case ShareEvent.Update update ->
                shares.computeIfPresent(
                        update.key(),
                        (key, reach) -> reach.with(update.leaderEpoch(), update.startOffset(), update.changes()));
            case ShareEvent.Forgotten _ -> shares.remove(event.key());
        }
    }

    @Override
    public void addTo(RecordBatchBuilder batch) {
        shares.forEach((key, reach) -> {
            Long end = ends.get(new PartitionId(key.topicId(), key.partition()));
            if (end != null && (reach.startOffset() > end || reach.last() >= end)) {
                EncodedEvent record = codec.encode(rewindTo(end, key, reach));
                batch.append(lastTimestampMs, record.key(), record.value());
            }
        });
    }

    private static ShareEvent rewindTo(long end, ShareKey key, Progress reach) {
        List<StoredRun> free =
                reach.last() < end ? List.of() : List.of(new StoredRun(end, reach.last(), RecordState.AVAILABLE, 0));
        return new ShareEvent.Update(
                key,
                reach.number(),
                reach.leaderEpoch(),
                Math.min(reach.startOffset(), end),
                ShareState.UNKNOWN_COUNT,
                free);
    }
}
