package io.millrace.coordinator.runtime;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.CommandResponse;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.TimerKey;
import io.millrace.log.AppendOutcome;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.leadership.LeadershipCheck;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An active state machine: processes queued commands, appends their events, and responds once they are committed.
 *
 * <pre>
 *   due timers, queued commands ─► decide, decide, … ─► one batch ─► append, acks=all ─► responses, effects ─► repeat
 * </pre>
 *
 * <p>Owned by the shard's context. One iteration runs at a time: nothing is processed while its batch is in flight, and
 * commands that arrive meanwhile share the next batch. Each iteration therefore starts from committed state. If a
 * commit fails, the state machine is ahead of the log and must be discarded and reloaded. An iteration that appends
 * nothing does not prove that this broker is still the leader. Where that matters, its responses are {@link DeferredResponses
 * held} while later iterations proceed.
 */
final class LoadedShard<E> implements ServingShard {
    private static final Logger LOGGER = LoggerFactory.getLogger(LoadedShard.class);

    /** Limits the decisions per iteration, so that other shards on the same worker are not starved. */
    private static final int MAX_DECISIONS_PER_BATCH = 500;

    /**
     * A lower {@code max.message.bytes} is meant for producers. Here it would leave no capacity for any decision, or split ordinary
     * decisions into appends that are not atomic.
     */
    private static final int MIN_BATCH_LIMIT_BYTES = 1 << 20;

    private final CoordinatorKind<E> kind;
    private final Coordinator<E> machine;
    private final HostedPartition partition;
    private final int leaderEpoch;
    private final Context context;
    private final Clock clock;
    private final Listener events;
    private final ShardTimers timers = new ShardTimers();
    private final DeferredResponses deferredResponses =
            new DeferredResponses(this::checkLeadership, this::releaseOrReject);

    /** Commands that the state machine has received but not completed, or whose response awaits a commit. */
    private final Set<PendingReply<?>> pendingReplies = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The log end offset as known to the state machine. */
    private long endOffset;

    private boolean committing;
    private boolean dropped;

    /** Callbacks into the owning shard. */
    interface Listener {
        /** Called when an iteration has finished and its responses are released. */
        void turnOver();

        /** Called when the state machine has diverged from the log. */
        void onFailure(OperationError operationError);

        /** Confirms that this broker is still the leader, or yields the reason why it cannot. See {@link LeadershipCheck}. */
        Future<Optional<OperationError>> verifyLeadership();

        /** Submits the result of an effect. */
        <R> Future<Outcome<R>> submit(Command<R> command);
    }

    LoadedShard(
            CoordinatorKind<E> kind,
            Coordinator<E> machine,
            HostedPartition partition,
            long endOffset,
            int leaderEpoch,
            Context context,
            Clock clock,
            Listener events) {
        this.kind = kind;
        this.machine = machine;
        this.partition = partition;
        this.endOffset = endOffset;
        this.leaderEpoch = leaderEpoch;
        this.context = context;
        this.clock = clock;
        this.events = events;
    }

    /** Runs the first iteration, in which the state machine schedules its timers. */
    void begin() {
        long nowMs = clock.nowMs();
        runIteration((turn, nowNanos) -> addDecision(turn, machine.onLoaded(nowMs), nowMs, nowNanos));
    }

    /** Processes expired timers and queued commands. Does nothing while a commit is in flight. */
    void serve(Supplier<@Nullable QueuedCommand<?>> inbox) {
        if (committing) {
            return;
        }
        if (isOutdated(partition.snapshot().logEnd().offset())) {
            return;
        }
        long nowMs = clock.nowMs();
        runIteration((turn, nowNanos) -> {
            while (canAddDecision(turn)) {
                // A zero-delay timer set in this iteration waits for the next one, so that commands are served between
                // slices.
                Optional<TimerKey> due = timers.pollDue(nowNanos - 1);
                if (due.isEmpty()) {
                    break;
                }
                addDecision(turn, machine.onTimer(due.get(), nowMs), nowMs, nowNanos);
            }
            while (canAddDecision(turn)) {
                QueuedCommand<?> next = inbox.get();
                if (next == null) {
                    break;
                }
                pendingReplies.add(next.reply());
                addDecision(turn, next.decide(machine, nowMs), nowMs, nowNanos);
            }
        });
    }

    /** Returns whether another writer has appended to the log, in which case the state machine is discarded. */
    private boolean isOutdated(long foundOffset) {
        if (!kind.hasExternalWriters() || foundOffset == endOffset) {
            return false;
        }
        LOGGER.info("Reloading {} because another writer appended to it", partition.topicPartition());
        events.onFailure(ShardErrors.loading(partition.topicPartition()));
        return true;
    }

    private boolean canAddDecision(DecisionBatch<E> runIteration) {
        return runIteration.hasCapacity() && runIteration.decisions() < MAX_DECISIONS_PER_BATCH;
    }

    private interface DecisionSource<E> {
        void addTo(DecisionBatch<E> turn, long nowNanos);
    }

    private void runIteration(DecisionSource<E> deciding) {
        DecisionBatch<E> turn = new DecisionBatch<>(
                kind.codec(),
                Math.max(MIN_BATCH_LIMIT_BYTES, partition.log().config().maxMessageBytes()));
        try {
            deciding.addTo(turn, clock.nowNanos());
        } catch (RuntimeException
                | InternalError broken) { // The JVM reports a disk error in a mapped file as InternalError.
            LOGGER.error("The coordinator for {} failed. Reloading its state", partition.topicPartition(), broken);
            events.onFailure(ShardErrors.broken(partition.topicPartition()));
            return;
        }
        commit(turn);
    }

    private void addDecision(DecisionBatch<E> runIteration, Decision<E> decision, long nowMs, long nowNanos) {
        runIteration.add(decision, nowMs);
        decision.timers().forEach(change -> timers.change(change, nowMs, nowNanos));
    }

    private void commit(DecisionBatch<E> runIteration) {
        Optional<ByteBuffer> batch = runIteration.nextBatches();
        committing = batch.isPresent();
        if (batch.isEmpty()) {
            releaseResponses(runIteration);
            runIteration.effects().forEach(effect -> kind.effects().execute(effect, this));
            events.turnOver();
            return;
        }
        partition
                .coordinatorAppends()
                .appendState(context, batch.get(), leaderEpoch, deadlineNanos())
                .onComplete(appended -> onAppended(runIteration, appended));
    }

    private long deadlineNanos() {
        return clock.nowNanos() + kind.commitTimeoutMs() * 1_000_000L;
    }

    private void onAppended(DecisionBatch<E> runIteration, AsyncResult<AppendOutcome> appended) {
        if (dropped) {
            return;
        }
        if (appended.failed()) {
            LOGGER.error("The coordinator failed to append to {}", partition.topicPartition(), appended.cause());
            events.onFailure(ShardErrors.broken(partition.topicPartition()));
        } else if (appended.result() instanceof AppendOutcome.Rejected refused) {
            OperationError operationError = ShardErrors.notCommitted(partition.topicPartition(), refused.error());
            LOGGER.warn("Reloading the coordinator state: {}", operationError.message());
            events.onFailure(operationError);
        } else {
            appended(runIteration, appended.result());
        }
    }

    private void appended(DecisionBatch<E> runIteration, AppendOutcome outcome) {
        if (outcome instanceof AppendOutcome.Appended done) {
            if (isOutdated(done.baseOffset())) {
                return; // The events are in the log, but after records that the state machine has not seen.
            }
            endOffset = done.end().offset();
        }
        commit(runIteration);
    }

    private void releaseResponses(DecisionBatch<E> runIteration) {
        for (CommandResponse<?> commandResponse : runIteration.responses()) {
            if (runIteration.hasEvents() || !((PendingReply<?>) commandResponse.to()).needsLeadershipCheck()) {
                release(commandResponse);
            } else {
                deferredResponses.add(commandResponse);
            }
        }
        deferredResponses.check();
    }

    private Future<Optional<OperationError>> checkLeadership() {
        return events.verifyLeadership();
    }

    private <R> void releaseOrReject(CommandResponse<R> commandResponse, Optional<OperationError> unconfirmed) {
        if (unconfirmed.isEmpty()) {
            release(commandResponse);
        } else {
            OperationError operationError = ShardErrors.unconfirmed(partition.topicPartition(), unconfirmed.get());
            release(new CommandResponse<>(commandResponse.to(), new Outcome.Refused<>(operationError)));
        }
    }

    private <R> void release(CommandResponse<R> commandResponse) {
        PendingReply<R> reply = (PendingReply<R>) commandResponse.to();
        pendingReplies.remove(reply);
        reply.complete(commandResponse.outcome());
    }

    @Override
    public TopicPartition topicPartition() {
        return partition.topicPartition();
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public boolean isServing() {
        return !dropped;
    }

    @Override
    public <R> Future<Outcome<R>> submit(Command<R> command) {
        return events.submit(command);
    }

    /** Returns the earliest time at which a timer may expire, or empty if none is scheduled. */
    OptionalLong nextTimerNanos() {
        return committing ? OptionalLong.empty() : timers.nextPollNanos();
    }

    /** Stops serving. Pending commands fail, and the results of in-flight work are ignored. */
    void drop(OperationError operationError) {
        dropped = true;
        machine.onUnloaded();
        pendingReplies.forEach(reply -> reply.abandon(operationError));
        pendingReplies.clear();
    }
}
