package io.millrace.feature.queues.http.dlq;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.dlq.DeadLetterHeaders;
import io.millrace.feature.queues.dlq.RedrivenRecords;
import io.millrace.feature.queues.http.dlq.DeadLetterReader.Span;
import io.millrace.feature.queues.http.dlq.ResolvedDeadLetters.Mark;
import io.millrace.feature.queues.state.ShareStateStore;
import io.millrace.http.AsyncLoop;
import io.millrace.http.Problems;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The DLQ records whose jobs were redriven in place and may not be done. The ledger's start offset stays before them, so the DLQ's
 * retention hold keeps them. If such a job is removed from its topic, its leader lists it again with this content.
 *
 * <p>Any thread may call {@link #forEach}. The rest is confined to the context that resolves DLQ records.
 */
final class PendingRedrives implements RedrivenRecords {
    private static final Logger log = LoggerFactory.getLogger(PendingRedrives.class);

    private final ClusterView cluster;
    private final DeadLetterTopicLookup topics;
    private final DeadLetterReader reads;
    private final DeadLetterLedger ledger;
    private final ShareStateStore states;
    private final FailedRecount recount;

    /** The names of the DLQs that may have pending or unconfirmed records. */
    private final Set<String> watched = new HashSet<>();

    private boolean owner;
    private Future<?> releasing = Future.succeededFuture();

    PendingRedrives(
            ClusterView cluster,
            DeadLetterTopicLookup topics,
            DeadLetterReader reads,
            DeadLetterLedger ledger,
            ShareStateStore states,
            FailedRecount recount) {
        this.cluster = cluster;
        this.topics = topics;
        this.reads = reads;
        this.ledger = ledger;
        this.states = states;
        this.recount = recount;
    }

    @Override
    public Future<Void> forEach(String dlqName, Function<List<Copy>, Future<?>> action) {
        return cluster.image().topic(dlqName).map(dlq -> forEach(dlq, action)).orElseGet(Future::succeededFuture);
    }

    private Future<Void> forEach(TopicRegistration dlq, Function<List<Copy>, Future<?>> action) {
        return AsyncLoop.forEach(
                partitionsOf(dlq),
                partition -> ledger.load(dlq, partition)
                        .compose(marks -> scan(
                                dlq,
                                partition,
                                offset -> marks.next(offset, Set.of(Mark.STARTED, Mark.PENDING)),
                                part -> action.apply(copiesOf(part.records())).map(true))));
    }

    private static List<Copy> copiesOf(List<DeadLetterRecord> records) {
        return records.stream()
                .filter(record -> !record.isPointer())
                .map(record -> new Copy(record.parsedHeaders(), record.key(), record.value()))
                .toList();
    }

    /** The selected records of a read, which has covered the offsets from {@code first} to before {@code end}. */
    private record Part(List<DeadLetterRecord> records, long first, long end, long logStart) {}

    /** @param next returns the first selected offset from an offset on, or {@link Long#MAX_VALUE} */
    private Future<Void> scan(
            TopicRegistration dlq, int partition, LongUnaryOperator next, Function<Part, Future<Boolean>> take) {
        if (next.applyAsLong(0) == Long.MAX_VALUE) {
            return Future.succeededFuture();
        }
        return reads.span(dlq, partition).compose(span -> {
            long[] offset = {span.first()};
            return AsyncLoop.whileTrue(() -> {
                long from = next.applyAsLong(offset[0]);
                if (from >= span.end()) {
                    return Future.succeededFuture(false);
                }
                return reads.read(dlq, partition, from, span, chunk -> {
                    offset[0] = chunk.next();
                    return chunk.next() > from
                            ? take.apply(partOf(chunk, from, next, span))
                            : Future.failedFuture(
                                    "offset " + from + " of " + dlq.name() + "-" + partition + " is not readable yet");
                });
            });
        });
    }

    private static Part partOf(DeadLetterReader.Chunk chunk, long from, LongUnaryOperator next, Span span) {
        List<DeadLetterRecord> selected = chunk.deadLetters().stream()
                .filter(record -> next.applyAsLong(record.offset()) == record.offset())
                .toList();
        return new Part(selected, from, chunk.next(), span.first());
    }

    void watch(TopicRegistration dlq) {
        watched.add(dlq.name());
    }

    /** Releases the records whose jobs have ended, and settles unconfirmed ones. Called periodically, so the next call repeats what has failed. */
    void check(boolean isOwner) {
        if (isOwner && !owner) {
            topics.all().forEach(this::watch);
        }
        owner = isOwner;
        if (!isOwner || watched.isEmpty() || !releasing.isComplete()) {
            return;
        }
        List<TopicRegistration> due = topics.all().stream()
                .filter(dlq -> watched.contains(dlq.name()))
                .toList();
        watched.clear();
        releasing = AsyncLoop.forEach(
                due,
                dlq -> AsyncLoop.forEach(
                                partitionsOf(dlq),
                                partition -> Future.join(release(dlq, partition), recount.settle(dlq, partition)))
                        .otherwise(failure -> {
                            log.debug("Failed to check the resolved records of {}. Retrying", dlq.name(), failure);
                            watch(dlq);
                            return null;
                        }));
    }

    /** Stops at the first read with an unfinished job, which holds the later records anyway. */
    private Future<Void> release(TopicRegistration dlq, int partition) {
        return ledger.load(dlq, partition).compose(marks -> {
            LongUnaryOperator next = offset -> marks.next(offset, Set.of(Mark.PENDING));
            return scan(
                    dlq,
                    partition,
                    next,
                    part -> unfinished(part.records()).compose(kept -> {
                        List<Long> ended = LongStream.iterate(
                                        part.first(), at -> at < part.end(), at -> next.applyAsLong(at + 1))
                                .filter(offset -> !kept.contains(offset))
                                .boxed()
                                .toList();
                        if (!kept.isEmpty()) {
                            watch(dlq);
                        }
                        return ended.isEmpty()
                                ? Future.succeededFuture(false)
                                : ledger.mark(dlq, partition, Map.of(Mark.RELEASED, ended), part.logStart())
                                        .map(kept.isEmpty());
                    }));
        });
    }

    /** Returns the DLQ offsets of the records whose originals are not completed. */
    private Future<Set<Long>> unfinished(List<DeadLetterRecord> records) {
        Map<ShareKey, List<DeadLetterRecord>> byKey = new HashMap<>();
        for (DeadLetterRecord record : records) {
            DeadLetterHeaders.Parsed headers = record.parsedHeaders();
            headers.sourceId()
                    .or(() -> cluster.image().topic(headers.source().topic()).map(TopicRegistration::id))
                    .map(id ->
                            new ShareKey(headers.groupId(), id, headers.source().partition()))
                    .ifPresent(key -> byKey.computeIfAbsent(key, absent -> new ArrayList<>())
                            .add(record));
        }
        Set<Long> unfinished = new HashSet<>();
        return AsyncLoop.forEach(
                        List.copyOf(byKey.keySet()),
                        key -> states.send(new ShareCommand.Read(key, ShareCommand.ANY_EPOCH))
                                .map(outcome -> {
                                    if (!isDeleted(outcome)) {
                                        ShareState state = Problems.valueOf(outcome);
                                        Objects.requireNonNull(byKey.get(key)).stream()
                                                .filter(record -> !state.isCompleted(
                                                        record.parsedHeaders().offset()))
                                                .forEach(record -> unfinished.add(record.offset()));
                                    }
                                    return outcome;
                                }))
                .map(unfinished);
    }

    /** The state is deleted with its group, or with a topic that can no longer be restored. */
    private static boolean isDeleted(Outcome<ShareState> outcome) {
        return outcome.fold(state -> false, error -> error.reason() == Reason.INVALID_REQUEST);
    }

    private static List<Integer> partitionsOf(TopicRegistration dlq) {
        return IntStream.range(0, dlq.partitions().size()).boxed().toList();
    }
}
