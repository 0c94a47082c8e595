package io.millrace.feature.mirror.runtime;

import io.millrace.common.TopicPartition;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.coordinator.group.service.ShareStateCopy;
import io.millrace.coordinator.group.service.ShareStateCopy.Mode;
import io.millrace.coordinator.group.service.ShareStateCopy.Result;
import io.millrace.http.AsyncLoop;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Mirrors the record states of one share group: which records are completed or delayed, and their delivery counts. Only Millrace provides
 * them, so results omit the partitions of any other source. Confined to one context.
 */
record ShareStateSync(String groupId, ShareStateCopy copy) {

    /** @param sourceHash identifies the source's first page, to detect that it has changed */
    record Applied(Result result, int sourceHash) {}

    /** Applies the source's states of the partitions that have an end offset. */
    Future<Map<TopicPartition, Applied>> apply(MirrorSource source, Map<TopicPartition, Long> ends, Mode mode) {
        return withFirstPages(
                source,
                ends.keySet(),
                (partition, first) -> copy.apply(
                                partition,
                                ends.getOrDefault(partition, 0L),
                                from -> from == 0 ? Future.succeededFuture(first) : page(source, partition, from),
                                mode)
                        .map(result -> new Applied(result, first.hashCode())));
    }

    /** Returns the current {@link Applied#sourceHash} of partitions. */
    Future<Map<TopicPartition, Integer>> sourceHashes(MirrorSource source, Collection<TopicPartition> partitions) {
        return withFirstPages(source, partitions, (partition, first) -> Future.succeededFuture(first.hashCode()));
    }

    /** Removes the states from the end offsets on. Returns false if the group's members prevent that. */
    Future<Boolean> truncate(Map<TopicPartition, Long> ends) {
        List<Result> results = new ArrayList<>();
        return AsyncLoop.forEach(
                        ends.entrySet(),
                        end -> copy.truncate(end.getKey(), end.getValue()).onSuccess(results::add))
                .map(done -> !results.contains(Result.CONSUMED_HERE))
                .recover(ShareStateSync::withMessage);
    }

    private <T> Future<Map<TopicPartition, T>> withFirstPages(
            MirrorSource source,
            Collection<TopicPartition> partitions,
            BiFunction<TopicPartition, ByteBuffer, Future<T>> action) {
        Map<TopicPartition, T> results = new HashMap<>();
        List<TopicPartition> all = List.copyOf(partitions);
        List<Map<TopicPartition, Long>> requests = new ArrayList<>();
        for (int from = 0; from < all.size(); from += ShareStateCopy.MAX_PAGES_PER_REQUEST) {
            requests.add(all.subList(from, Math.min(all.size(), from + ShareStateCopy.MAX_PAGES_PER_REQUEST)).stream()
                    .collect(Collectors.toMap(Function.identity(), partition -> 0L)));
        }
        return AsyncLoop.forEach(
                        requests,
                        request -> source.sharePages(groupId, request)
                                .compose(pages -> Future.join(pages.entrySet().stream()
                                        .map(page -> action.apply(page.getKey(), page.getValue())
                                                .onSuccess(result -> results.put(page.getKey(), result)))
                                        .toList())))
                .map(results)
                .recover(ShareStateSync::withMessage);
    }

    private static <T> Future<T> withMessage(Throwable failure) {
        return Future.failedFuture(
                failure instanceof MirrorSourceException
                        ? failure
                        : new MirrorSourceException(
                                EmbeddedMessage.asSentence(String.valueOf(failure.getMessage())), failure, false));
    }

    private Future<ByteBuffer> page(MirrorSource source, TopicPartition partition, long fromOffset) {
        return source.sharePages(groupId, Map.of(partition, fromOffset)).map(pages -> {
            ByteBuffer page = pages.get(partition);
            if (page == null) {
                throw new MirrorSourceException("The source no longer has the group's state in " + partition + ".");
            }
            return page;
        });
    }
}
