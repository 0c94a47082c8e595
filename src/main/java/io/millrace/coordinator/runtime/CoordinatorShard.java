package io.millrace.coordinator.runtime;

import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.Refusal;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.PartitionDirectory;
import io.millrace.partition.waiting.ExpiryTimer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One partition of an internal topic with the state machine over it, when this node leads it.
 *
 * <pre>
 *   elsewhere ──lead──► loading ──replayed and committed──► serving
 *       ▲                  ▲ └───────────── a commit failed ◄──┘ │
 *       └────── resign ────┴────────────────────────────────────┘
 * </pre>
 *
 * <p>{@link #submit} is thread-safe because the inbox is concurrent; it is bounded by a count. Everything else is owned by
 * the worker context of a {@link CoordinatorVerticle}. Invariant: at most one of {@link #load} and {@link #serving} is set,
 * and only while {@link #leadership} is.
 */
public final class CoordinatorShard<E> {
    private static final int MAX_WAITING = 10_000;

    /**
     * Until the log is replayed after a commit that failed; twice as long each time, up to a second, where one failure follows the other: a disk
     * that refuses writes, or replicas that are away, would otherwise have it replayed over and over.
     */
    private static final long FIRST_RELOAD_MS = 100;

    private static final long LAST_RELOAD_MS = 1_000;

    private final CoordinatorKind<E> kind;
    private final TopicPartition shard;
    private final PartitionDirectory partitions;
    private final TermCheck terms;
    private final Vertx vertx;
    private final Context context;
    private final Clock clock;
    private final ExpiryTimer timer;

    private final ConcurrentLinkedQueue<QueuedCommand<?>> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicBoolean turnScheduled = new AtomicBoolean();

    private long reloadMs = FIRST_RELOAD_MS;
    private long failedMs = Long.MIN_VALUE / 2;
    private @Nullable Leadership leadership;
    private @Nullable ShardLoad<E> load;
    private @Nullable LoadedShard<E> serving;

    CoordinatorShard(
            CoordinatorKind<E> kind,
            int partition,
            PartitionDirectory partitions,
            TermCheck terms,
            Vertx vertx,
            Context context,
            Clock clock) {
        this.kind = kind;
        this.shard = new TopicPartition(kind.topic(), partition);
        this.partitions = partitions;
        this.terms = terms;
        this.vertx = vertx;
        this.context = context;
        this.clock = clock;
        this.timer = new ExpiryTimer(vertx, clock, due -> wake());
    }

    public TopicPartition topicPartition() {
        return shard;
    }

    /**
     * Has a command decided; the answer comes on the caller's context once everything it rests on is committed, or as a
     * refusal when this shard cannot serve.
     */
    public <R> Future<Outcome<R>> submit(Command<R> command) {
        PendingReply<R> reply = PendingReply.toCaller(vertx, command);
        int before = waiting.getAndIncrement();
        if (before >= MAX_WAITING) {
            waiting.decrementAndGet();
            reply.refuse(ShardRefusals.busy(shard, before));
        } else {
            inbox.add(new QueuedCommand<>(command, reply));
            wake();
        }
        return reply.future();
    }

    private void wake() {
        if (turnScheduled.compareAndSet(false, true)) {
            context.runOnContext(ignored -> turn());
        }
    }

    private void turn() {
        turnScheduled.set(false); // Before the inbox is looked at: what comes later schedules a turn of its own.
        LoadedShard<E> current = serving;
        if (current != null) {
            current.serve(this::next);
        } else {
            refuseWaiting(whyNotServing());
        }
    }

    /** Clients wait where they hear of a load. One that cannot end for want of a majority must send them to look for a successor. */
    private Refusal whyNotServing() {
        if (load == null || leadership == null) {
            return ShardRefusals.elsewhere(shard);
        }
        return partitions
                .find(leadership.topicId(), shard.partition())
                .flatMap(HostedPartition::separated)
                .map(separated -> ShardRefusals.unconfirmed(shard, separated))
                .orElseGet(() -> ShardRefusals.loading(shard));
    }

    private @Nullable QueuedCommand<?> next() {
        QueuedCommand<?> command = inbox.poll();
        if (command != null) {
            waiting.decrementAndGet();
        }
        return command;
    }

    private void refuseWaiting(Refusal refusal) {
        for (QueuedCommand<?> command = next(); command != null; command = next()) {
            command.reply().refuse(refusal);
        }
    }

    private void turnOver() {
        if (!inbox.isEmpty()) {
            wake();
        }
        if (serving != null) {
            serving.nextTimerNanos().ifPresent(timer::arm);
        }
    }

    // ---- leadership; on the shard's context

    /** This node leads the partition in this term: loads the state, unless it is here already. */
    void lead(Leadership term) {
        if (term.equals(leadership)) {
            return;
        }
        unload(ShardRefusals.elsewhere(shard));
        leadership = term;
        startLoad(term).begin();
    }

    /** This node does not lead the partition any more. */
    void resign() {
        unload(ShardRefusals.elsewhere(shard));
        leadership = null;
    }

    private ShardLoad<E> startLoad(Leadership term) {
        ShardLoad<E> started = new ShardLoad<>(
                kind,
                shard,
                term,
                partitions,
                vertx,
                context,
                clock,
                (machine, partition, endOffset) -> serve(machine, partition, endOffset, term));
        load = started;
        return started;
    }

    private void serve(Coordinator<E> machine, HostedPartition partition, long endOffset, Leadership term) {
        load = null;
        LoadedShard<E> loaded = new LoadedShard<>(
                kind, machine, partition, endOffset, term.leaderEpoch(), context, clock, new LoadedShard.Events() {
                    @Override
                    public void turnOver() {
                        CoordinatorShard.this.turnOver();
                    }

                    @Override
                    public void failed(Refusal refusal) {
                        unload(refusal);
                        startLoad(term).beginIn(nextReloadMs());
                    }

                    @Override
                    public Future<Optional<Refusal>> doubt(long deadlineNanos) {
                        return terms.doubt(context, partition, term.leaderEpoch(), deadlineNanos);
                    }

                    @Override
                    public <R> Future<Outcome<R>> submit(Command<R> command) {
                        return CoordinatorShard.this.submit(command);
                    }
                });
        serving = loaded;
        loaded.begin();
    }

    private long nextReloadMs() {
        long nowMs = clock.monotonicMs();
        boolean again = nowMs - failedMs <= 2 * reloadMs;
        reloadMs = again ? Math.min(2 * reloadMs, LAST_RELOAD_MS) : FIRST_RELOAD_MS;
        failedMs = nowMs;
        return reloadMs;
    }

    private void unload(Refusal refusal) {
        timer.cancel();
        if (load != null) {
            load.cancel();
            load = null;
        }
        if (serving != null) {
            serving.drop(refusal);
            serving = null;
        }
        wake(); // For what waited behind a commit.
    }
}
