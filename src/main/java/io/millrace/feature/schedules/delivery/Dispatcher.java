package io.millrace.feature.schedules.delivery;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.transaction.ProducerIdentity;
import io.millrace.feature.schedules.index.DueRecord;
import io.millrace.feature.schedules.index.Progress;
import io.millrace.feature.schedules.index.ScheduleIndex;
import io.millrace.feature.schedules.index.ScheduleLog;
import io.millrace.feature.schedules.index.ScheduledRecord;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordBatchBuilder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the due records of one partition during one leader epoch. It runs one step at a time, and starts the next
 * only when the index has applied the progress record of the last. The log thus remains the only state.
 *
 * <p>After any failure it starts over. Initializing the producer fences earlier leaders and ends their transactions. An
 * empty progress record then proves that this broker still leads, and marks how far the index must read to see them:
 * a new leader's high watermark can be below progress and cancellations that were acknowledged. Confined to the index's thread.
 */
public final class Dispatcher {
    /** The result of {@link #poll} when there is nothing to do until a step completes or the index advances. */
    public static final long NO_TIMER = Long.MAX_VALUE;

    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);
    private static final int MAX_WAITING_CANCELS = 1_000;
    private static final int MAX_INHERITED_PER_RECORD = 2_500;
    private static final long MEMORY_WAIT_MS = 10;

    private final Partition partition;
    private final DeliveryCluster cluster;
    private final Clock clock;
    private final DeliveryTotals totals;
    private final Runnable wake;
    private final DeliveryHealth health;
    private final ProducerSlots slots;
    private final RoundLoader loader;
    private final List<Cancel> cancels = new ArrayList<>();
    private Future<?> step = Future.succeededFuture();
    private @Nullable ProducerIdentity producer;
    private @Nullable Horizon horizon;
    private RepeatRateLimiter.Pause pause = RepeatRateLimiter.Pause.NONE;
    private long progressProducerId = RecordBatch.NO_PRODUCER_ID;
    private long progressOffset = -1;
    private boolean changesGoFirst = true;

    /** The local replica. {@code deliveryTimeoutMs} supplies the current value of that topic config. */
    public record Partition(
            TopicPartition name, ScheduleLog log, ScheduleIndex index, LongSupplier deliveryTimeoutMs) {}

    /** Everything that was acknowledged before a time is below an offset, including the cancellations. */
    private record Horizon(long timeMs, long offset) {}

    private record Cancel(Instruction.Cancel request, Promise<Outcome<List<DueRecord>>> result) {}

    /** Creates a dispatcher. {@code wake} must cause a later call of {@link #poll}. */
    public Dispatcher(Partition partition, DeliveryCluster cluster, Clock clock, DeliveryTotals totals, Runnable wake) {
        this.partition = partition;
        this.cluster = cluster;
        this.clock = clock;
        this.totals = totals;
        this.wake = wake;
        this.health = new DeliveryHealth(partition.name(), clock, totals);
        this.slots = new ProducerSlots(clock);
        this.loader = new RoundLoader(partition.log(), partition.index().pending(), totals);
    }

    /** Returns why due records are waiting. */
    public Optional<String> error() {
        return health.error();
    }

    /** Returns why records that neither the target nor the DLQ accepts were recently postponed. */
    public Optional<String> postponement() {
        return health.postponement();
    }

    /** Returns whether a record has been due for longer than this. */
    public boolean isOverdueBy(long delayMs) {
        Optional<DueRecord> first = partition.index().pending().first();
        return first.isPresent() && first.get().dueMs() < clock.nowMs() - delayMs;
    }

    /** Cancels records between two rounds, and returns them. */
    public Future<Outcome<List<DueRecord>>> cancel(Instruction.Cancel request) {
        if (cancels.size() >= MAX_WAITING_CANCELS) {
            return Future.succeededFuture(Outcome.refused(
                    Reason.THROTTLED,
                    "Too many cancellations are waiting for " + partition.name() + ". Retry the request."));
        }
        Cancel cancel = new Cancel(request, Promise.promise());
        cancels.add(cancel);
        wake.run();
        return cancel.result().future();
    }

    /** Fails the waiting cancellations. The caller must not poll again. Completes when the current step has ended. */
    public Future<?> close() {
        loader.release();
        failCancels(new OperationError(
                Reason.NOT_LEADER, "The leader of " + partition.name() + " has changed. Retry the request."));
        return step.otherwiseEmpty();
    }

    /** Starts the next step if it can, and returns the milliseconds after which it must be called again. */
    public long poll() {
        if (!step.isComplete()) {
            return NO_TIMER;
        }
        ScheduleIndex index = partition.index();
        long waitMs = health.waitMs();
        ProducerIdentity current = producer;
        if (current == null) {
            if (index.pending().count() == 0 && cancels.isEmpty()) {
                health.onIdle();
                return NO_TIMER;
            }
            return waitMs > 0 ? waitMs : start(this::initialize);
        }
        if (horizon == null) {
            horizon = new Horizon(clock.nowMs(), partition.log().highWatermark());
        }
        if (!index.hasApplied(progressProducerId, progressOffset)
                || index.hasUndecidedProgress(current.producerId())
                || index.position() < horizon.offset()) {
            return NO_TIMER;
        }
        long nowMs = clock.nowMs();
        long dueByMs = Math.min(horizon.timeMs(), nowMs); // The clock may have been set back.
        horizon = null;
        long firstDueMs = index.pending().first().map(DueRecord::dueMs).orElse(NO_TIMER);
        waitMs = Math.max(waitMs, totals.repeats().waitMs(pause));
        if (waitMs > 0 || firstDueMs > dueByMs) {
            loader.release();
        }
        boolean hasChanges = !cancels.isEmpty() || index.hasInheritedDueTimes();
        if (hasChanges && (changesGoFirst || waitMs > 0 || firstDueMs > dueByMs)) {
            changesGoFirst = false;
            return start(this::writeChanges);
        }
        changesGoFirst = true;
        if (firstDueMs > dueByMs) {
            health.onIdle();
            return firstDueMs == NO_TIMER ? NO_TIMER : Math.max(0, firstDueMs - nowMs);
        }
        if (waitMs > 0 || !totals.hasMemory()) {
            return waitMs > 0 ? waitMs : MEMORY_WAIT_MS;
        }
        return start(() -> deliver(current, dueByMs));
    }

    private long start(Supplier<Future<?>> work) {
        step = Future.succeededFuture().compose(ignored -> work.get()).andThen(result -> {
            if (result.failed()) {
                onFailure(result.cause());
            }
            wake.run();
        });
        return NO_TIMER;
    }

    private Future<?> initialize() {
        return cluster.initProducer(slots.current())
                .map(result -> {
                    slots.onInitialized(result);
                    return DeliveryException.valueOf(result);
                })
                .compose(identity -> appendProgress(List.of()).map(identity))
                .map(identity -> producer = identity);
    }

    private Future<?> appendProgress(List<Progress.Entry> entries) {
        return cluster.appendProgress(new Progress(entries).toBatch(RecordBatchBuilder.uncompressed(), clock.nowMs()))
                .map(DeliveryException::valueOf)
                .map(offset -> {
                    progressProducerId = RecordBatch.NO_PRODUCER_ID;
                    progressOffset = offset;
                    return offset;
                });
    }

    /** Writes the inherited due times and the waiting cancellations. */
    private Future<?> writeChanges() {
        List<Cancel> waiting = List.copyOf(cancels);
        cancels.clear();
        List<Outcome<List<DueRecord>>> found = waiting.stream()
                .map(cancel -> partition.index().canceledBy(cancel.request()))
                .toList();
        List<Progress.Entry> entries = new ArrayList<>(partition.index().inheritedDueTimes(MAX_INHERITED_PER_RECORD));
        found.stream()
                .flatMap(records -> records.<Stream<DueRecord>>fold(List::stream, error -> Stream.empty()))
                .forEach(due -> entries.add(Progress.Entry.finished(due.offset())));
        return (entries.isEmpty() ? Future.succeededFuture() : appendProgress(entries)).onComplete(written -> {
            for (int index = 0; index < waiting.size(); index++) {
                waiting.get(index)
                        .result()
                        .complete(
                                written.succeeded()
                                        ? found.get(index)
                                        : new Outcome.Refused<>(cancelError(written.cause())));
            }
        });
    }

    private Future<?> deliver(ProducerIdentity identity, long dueByMs) {
        List<ScheduledRecord> records;
        try {
            records = loader.next(dueByMs, !pause.equals(RepeatRateLimiter.Pause.NONE));
        } catch (IOException | CorruptRecordException unreadable) {
            health.onError("Failed to read a due record: " + unreadable.getMessage());
            return Future.succeededFuture();
        }
        boolean givesUp = health.givesUp(
                records.get(0).due().dueMs(),
                dueByMs,
                partition.deliveryTimeoutMs().getAsLong());
        DeliveryRound round =
                new DeliveryRound(partition.name(), cluster, records, dueByMs, givesUp, health.failedAppends());
        if (round.isEmpty()) {
            health.onEnded(round);
            return Future.succeededFuture();
        }
        long sizeBytes = records.stream().mapToLong(ScheduledRecord::sizeBytes).sum();
        pause = totals.repeats().charge(round.repeatingBytes());
        DeliveryTransaction transaction = new DeliveryTransaction(cluster, clock, identity);
        Future<DeliveryRound.Committed> run = round.run(transaction);
        totals.addBytesInFlight(sizeBytes);
        return run.andThen(ended -> totals.addBytesInFlight(-sizeBytes))
                .recover(failure -> {
                    health.onFailed(round, transaction.failedAppends(), dueByMs);
                    // The next initialization would abort it too, but the topic may have been deleted.
                    return cluster.end(identity, false).transform(aborted -> Future.failedFuture(failure));
                })
                .map(committed -> {
                    producer = committed.next();
                    progressProducerId = identity.producerId();
                    progressOffset = committed.progressOffset();
                    totals.onCommitted(round);
                    health.onEnded(round);
                    return committed;
                });
    }

    private void onFailure(Throwable failure) {
        if (!(failure instanceof DeliveryException)) {
            log.error("{}: delivery failed unexpectedly", partition.name(), failure);
        }
        loader.release();
        producer = null;
        horizon = null;
        failCancels(cancelError(failure));
        health.onError(String.valueOf(failure.getMessage()));
    }

    private OperationError cancelError(Throwable failure) {
        return new OperationError(
                Reason.NOT_ENOUGH_REPLICAS,
                "The cancellation in " + partition.name() + " is not confirmed. Retry the request. Cause: "
                        + failure.getMessage());
    }

    private void failCancels(OperationError reason) {
        List<Cancel> waiting = List.copyOf(cancels);
        cancels.clear();
        waiting.forEach(cancel -> cancel.result().complete(new Outcome.Refused<>(reason)));
    }
}
