package io.millrace.feature.mirror.runtime;

import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.compare.FailbackProgressGroup;
import io.millrace.feature.mirror.compare.FailbackProgressGroup.Written;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteOffset;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Distinguishes the records that {@code mirror back} wrote to a link's source from those of other producers. Confined
 * to one context.
 */
final class FailbackWriteMonitor {
    /** What was found after the last record of {@code mirror back}, so that an unchanged range is not read again. */
    private final Map<TopicPartition, Searched> searched = new HashMap<>();

    private record Searched(OffsetRange range, Optional<Long> firstRecord) {
        boolean covers(OffsetRange wanted) {
            return range.equals(wanted) || (range.start() == wanted.start() && firstRecord.isPresent());
        }
    }

    /**
     * The number of offsets that other producers may have taken, for the partitions that have any.
     *
     * @param written from the cut-over to the end at the source, for the partitions with records in that range
     */
    Future<Map<TopicPartition, Long>> countForeignWrites(
            MirrorSource source, Map<TopicPartition, OffsetRange> written) {
        searched.keySet().retainAll(written.keySet());
        if (written.isEmpty()) {
            return Future.succeededFuture(Map.of());
        }
        // In this order, the progress covers every record of mirror back that is below the last stable offset.
        return source.lastStableOffsets(List.copyOf(written.keySet()))
                .compose(stable -> source.failbackProgress()
                        .compose(progress -> countForeignWrites(source, written, stable, progress)));
    }

    private Future<Map<TopicPartition, Long>> countForeignWrites(
            MirrorSource source,
            Map<TopicPartition, OffsetRange> written,
            Map<TopicPartition, Long> stableEnds,
            Map<TopicPartition, RemoteOffset> progress) {
        Map<TopicPartition, Long> foreign = new HashMap<>();
        Map<TopicPartition, OffsetRange> after = new HashMap<>();
        written.forEach((partition, range) -> {
            RemoteOffset position = progress.get(partition);
            if (position == null || !FailbackProgressGroup.beganAt(position.metadata(), range.start())) {
                foreign.put(partition, range.endExclusive() - range.start());
                return;
            }
            Written back = FailbackProgressGroup.writtenAtMost(position.offset(), position.metadata());
            if (back.foreign() > 0) {
                foreign.put(partition, back.foreign());
            }
            long stableEnd = stableEnds.getOrDefault(partition, 0L);
            if (stableEnd > back.end() + 1) { // One offset is its commit marker.
                after.put(partition, new OffsetRange(back.end(), stableEnd));
            }
        });
        return search(source, after).map(done -> {
            after.forEach((partition, range) -> Optional.ofNullable(searched.get(partition))
                    .flatMap(Searched::firstRecord)
                    .ifPresent(first -> foreign.merge(partition, range.endExclusive() - first, Long::sum)));
            return foreign;
        });
    }

    private Future<?> search(MirrorSource source, Map<TopicPartition, OffsetRange> ranges) {
        Map<TopicPartition, OffsetRange> unread = new HashMap<>(ranges);
        unread.entrySet().removeIf(range -> {
            Searched known = searched.get(range.getKey());
            return known != null && known.covers(range.getValue());
        });
        return source.firstCommitted(unread)
                .onSuccess(found -> unread.forEach((partition, range) ->
                        searched.put(partition, new Searched(range, Optional.ofNullable(found.get(partition))))));
    }
}
