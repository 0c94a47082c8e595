package io.millrace.feature.mirror.runtime;

import io.millrace.common.AbortedTransaction;
import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the transactions of one link that were open at the cut-over. They are aborted here, but their producers can still commit them at
 * the source, and then only the source has their records. Confined to one context.
 */
final class SplitTransactions {
    private final Vertx vertx;
    private final Map<TopicPartition, Split> partitions = new HashMap<>();

    /**
     * The transactions that span the cut-over offset of a partition. Immutable.
     *
     * @param undecided the first offsets of those whose outcome at the source is not known yet, ascending
     * @param committedFrom the first offset of the earliest one that the source committed, or the cut-over offset
     */
    private record Split(long cutOver, List<Long> undecided, long committedFrom) {
        Split afterFirst(boolean committed) {
            return committed
                    ? new Split(cutOver, List.of(), undecided.get(0))
                    : new Split(cutOver, undecided.subList(1, undecided.size()), committedFrom);
        }
    }

    /**
     * The outcomes of those transactions. Immutable.
     *
     * @param committed by partition, how many offsets before the cut-over may have records that only the source
     *     committed
     * @param open the partitions in which that can still happen
     */
    record Outcomes(Map<TopicPartition, Long> committed, Set<TopicPartition> open) {}

    SplitTransactions(Vertx vertx) {
        this.vertx = vertx;
    }

    Future<Outcomes> check(MirrorSource source, List<HostedPartition> led, Map<TopicPartition, Long> cutOvers) {
        partitions
                .entrySet()
                .removeIf(known -> known.getValue().cutOver() != cutOvers.getOrDefault(known.getKey(), -1L));
        Map<HostedPartition, Long> unread = new HashMap<>();
        for (HostedPartition hosted : led) {
            Long cutOver = cutOvers.get(hosted.topicPartition());
            // The transaction index has them only once they are aborted here.
            if (cutOver != null
                    && !partitions.containsKey(hosted.topicPartition())
                    && hosted.log()
                            .firstUnstable()
                            .filter(first -> first.offset() < cutOver)
                            .isEmpty()) {
                unread.put(hosted, cutOver);
            }
        }
        return vertx.executeBlocking(() -> read(unread), false)
                .onSuccess(found -> found.forEach(partitions::putIfAbsent))
                .compose(found -> decide(source))
                .map(done -> outcomes(led, cutOvers));
    }

    private static Map<TopicPartition, Split> read(Map<HostedPartition, Long> cutOvers) throws IOException {
        Map<TopicPartition, Split> found = new HashMap<>();
        for (Map.Entry<HostedPartition, Long> partition : cutOvers.entrySet()) {
            long cutOver = partition.getValue();
            List<Long> firstOffsets = partition.getKey().log().abortedTransactions(cutOver, cutOver + 1).stream()
                    .filter(aborted -> aborted.firstOffset() < cutOver && aborted.lastOffset() >= cutOver)
                    .map(AbortedTransaction::firstOffset)
                    .sorted()
                    .toList();
            found.put(partition.getKey().topicPartition(), new Split(cutOver, firstOffsets, cutOver));
        }
        return found;
    }

    /** A transaction was committed if a read_committed consumer gets its first record. Each pass decides one per partition. */
    private Future<Void> decide(MirrorSource source) {
        Map<TopicPartition, Split> waiting = new HashMap<>(partitions);
        waiting.values().removeIf(split -> split.undecided().isEmpty());
        return source.lastStableOffsets(List.copyOf(waiting.keySet())).compose(stableEnds -> {
            waiting.entrySet()
                    .removeIf(split ->
                            split.getValue().undecided().get(0) >= stableEnds.getOrDefault(split.getKey(), 0L));
            if (waiting.isEmpty()) {
                return Future.succeededFuture();
            }
            Map<TopicPartition, OffsetRange> firstRecords = new HashMap<>();
            waiting.forEach((partition, split) -> firstRecords.put(
                    partition,
                    new OffsetRange(split.undecided().get(0), split.undecided().get(0) + 1)));
            return source.firstCommitted(firstRecords).compose(found -> {
                waiting.forEach((partition, split) ->
                        partitions.replace(partition, split, split.afterFirst(found.containsKey(partition))));
                return decide(source);
            });
        });
    }

    private Outcomes outcomes(List<HostedPartition> led, Map<TopicPartition, Long> cutOvers) {
        Map<TopicPartition, Long> committed = new HashMap<>();
        partitions.forEach((partition, split) -> {
            if (split.committedFrom() < split.cutOver()) {
                committed.put(partition, split.cutOver() - split.committedFrom());
            }
        });
        Set<TopicPartition> open = led.stream()
                .map(HostedPartition::topicPartition)
                .filter(cutOvers::containsKey)
                .filter(partition -> {
                    Split split = partitions.get(partition);
                    return split == null || !split.undecided().isEmpty();
                })
                .collect(Collectors.toSet());
        return new Outcomes(committed, open);
    }
}
