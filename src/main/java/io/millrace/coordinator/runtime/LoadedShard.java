package io.millrace.coordinator.runtime;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.Answer;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.TimerKey;
import io.millrace.partition.HostedPartition;
import io.millrace.storage.AppendOutcome;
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
 * A state machine in service: decides what waits, has its events appended, and answers once they are committed.
 *
 * <pre>
 *   due timers, queued commands ─► decide, decide, … ─► one batch ─► append, acks=all ─► answers, effects ─► next turn
 * </pre>
 *
 * <p>Owned by the shard's context. One turn at a time: while its batch is on its way nothing is decided, and what arrives
 * meanwhile shares the next batch. So whenever something is decided, all that was decided before is committed. When a commit
 * fails the machine knows more than the log; it must be dropped and another one loaded. A turn that appends nothing
 * does not show that this node still leads: where that matters, its answers are {@link HeldAnswers held} while the next turns go on.
 */
final class LoadedShard<E> implements ServingShard {
    private static final Logger LOGGER = LoggerFactory.getLogger(LoadedShard.class);

    /** A turn ends after this many decisions, so that other shards of the worker get theirs. */
    private static final int MAX_DECISIONS_PER_TURN = 500;

    private final CoordinatorKind<E> kind;
    private final Coordinator<E> machine;
    private final HostedPartition partition;
    private final int leaderEpoch;
    private final Context context;
    private final Clock clock;
    private final Events events;
    private final ShardTimers timers = new ShardTimers();
    private final HeldAnswers held = new HeldAnswers(this::checkTerm, this::releaseUnless);

    /** Everybody the machine has heard of and not answered, or whose answer waits for its commit. */
    private final Set<PendingReply<?>> open = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Where the log ends as far as the machine knows it. */
    private long endOffset;

    private boolean committing;
    private boolean dropped;

    /** What becomes of the turns. */
    interface Events {
        /** A turn is over and its answers are out. */
        void turnOver();

        /** The machine is not what the log says any more. */
        void failed(Refusal refusal);

        /** Why it is not sure that this node still leads, see {@link TermCheck}. */
        Future<Optional<Refusal>> doubt(long deadlineNanos);

        /** An effect has something to tell. */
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
            Events events) {
        this.kind = kind;
        this.machine = machine;
        this.partition = partition;
        this.endOffset = endOffset;
        this.leaderEpoch = leaderEpoch;
        this.context = context;
        this.clock = clock;
        this.events = events;
    }

    /** The first turn, in which the machine arms its timers. */
    void begin() {
        long nowMs = clock.nowMs();
        turn((turn, nowNanos) -> decided(turn, machine.loaded(nowMs), nowMs, nowNanos));
    }

    /** Takes the timers that are due and the commands that wait; does nothing while a commit is on its way. */
    void serve(Supplier<@Nullable QueuedCommand<?>> inbox) {
        if (committing) {
            return;
        }
        if (isOutdated(partition.snapshot().logEnd().offset())) {
            return;
        }
        long nowMs = clock.nowMs();
        turn((turn, nowNanos) -> {
            while (wantsMore(turn)) {
                // A timer that this turn sets without a delay waits for the next one, so that commands are served
                // between slices.
                Optional<TimerKey> due = timers.pollDue(nowNanos - 1);
                if (due.isEmpty()) {
                    break;
                }
                decided(turn, machine.fire(due.get(), nowMs), nowMs, nowNanos);
            }
            while (wantsMore(turn)) {
                QueuedCommand<?> next = inbox.get();
                if (next == null) {
                    break;
                }
                open.add(next.reply());
                decided(turn, next.decide(machine, nowMs), nowMs, nowNanos);
            }
        });
    }

    /** Whether somebody else has written to the log meanwhile; the machine is dropped then. */
    private boolean isOutdated(long foundOffset) {
        if (!kind.othersWrite() || foundOffset == endOffset) {
            return false;
        }
        LOGGER.info("Reloading {} because another writer appended to it", partition.topicPartition());
        events.failed(ShardRefusals.loading(partition.topicPartition()));
        return true;
    }

    private boolean wantsMore(ShardTurn<E> turn) {
        return turn.hasRoom() && turn.decisions() < MAX_DECISIONS_PER_TURN;
    }

    private interface Deciding<E> {
        void into(ShardTurn<E> turn, long nowNanos);
    }

    private void turn(Deciding<E> deciding) {
        ShardTurn<E> turn =
                new ShardTurn<>(kind.codec(), partition.log().config().maxMessageBytes());
        try {
            deciding.into(turn, clock.nowNanos());
        } catch (RuntimeException broken) {
            LOGGER.error("The coordinator for {} failed. Reloading its state", partition.topicPartition(), broken);
            events.failed(ShardRefusals.broken(partition.topicPartition()));
            return;
        }
        commit(turn);
    }

    private void decided(ShardTurn<E> turn, Decision<E> decision, long nowMs, long nowNanos) {
        turn.add(decision, nowMs);
        decision.timers().forEach(change -> timers.change(change, nowMs, nowNanos));
    }

    private void commit(ShardTurn<E> turn) {
        Optional<ByteBuffer> batch = turn.nextBatches();
        committing = batch.isPresent();
        if (batch.isEmpty()) {
            answer(turn);
            turn.effects().forEach(effect -> kind.effects().begin(effect, this));
            events.turnOver();
            return;
        }
        partition
                .appendOfCoordinator(context, batch.get(), leaderEpoch, deadlineNanos())
                .onComplete(appended -> onAppended(turn, appended));
    }

    private long deadlineNanos() {
        return clock.nowNanos() + kind.commitTimeoutMs() * 1_000_000L;
    }

    private void onAppended(ShardTurn<E> turn, AsyncResult<AppendOutcome> appended) {
        if (dropped) {
            return;
        }
        if (appended.failed()) {
            LOGGER.error("The coordinator failed to append to {}", partition.topicPartition(), appended.cause());
            events.failed(ShardRefusals.broken(partition.topicPartition()));
        } else if (appended.result() instanceof AppendOutcome.Refused refused) {
            Refusal refusal = ShardRefusals.notCommitted(partition.topicPartition(), refused.refusal());
            LOGGER.warn("Reloading the coordinator state: {}", refusal.message());
            events.failed(refusal);
        } else {
            appended(turn, appended.result());
        }
    }

    private void appended(ShardTurn<E> turn, AppendOutcome outcome) {
        if (outcome instanceof AppendOutcome.Appended done) {
            if (isOutdated(done.baseOffset())) {
                return; // What was decided stands in the log, behind something that it did not know of.
            }
            endOffset = done.end().offset();
        }
        commit(turn);
    }

    private void answer(ShardTurn<E> turn) {
        for (Answer<?> answer : turn.answers()) {
            if (turn.hasEvents() || !((PendingReply<?>) answer.to()).needsLatest()) {
                release(answer);
            } else {
                held.add(answer);
            }
        }
        held.check();
    }

    private Future<Optional<Refusal>> checkTerm() {
        return events.doubt(deadlineNanos());
    }

    private <R> void releaseUnless(Answer<R> answer, Optional<Refusal> doubt) {
        if (doubt.isEmpty()) {
            release(answer);
        } else {
            Refusal refusal = ShardRefusals.unconfirmed(partition.topicPartition(), doubt.get());
            release(new Answer<>(answer.to(), new Outcome.Refused<>(refusal)));
        }
    }

    private <R> void release(Answer<R> answer) {
        PendingReply<R> reply = (PendingReply<R>) answer.to();
        open.remove(reply);
        reply.complete(answer.outcome());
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

    /** When a timer may be due; empty while none is armed. */
    OptionalLong nextTimerNanos() {
        return committing ? OptionalLong.empty() : timers.nextLookNanos();
    }

    /** Ends the service; everybody who waits is refused, and what was on its way has no effect here any more. */
    void drop(Refusal refusal) {
        dropped = true;
        machine.unloaded();
        open.forEach(reply -> reply.refuse(refusal));
        open.clear();
    }
}
