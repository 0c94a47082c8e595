package io.millrace.coordinator.runtime;

import io.millrace.common.Backoff;
import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.leadership.LeadershipCheck;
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
 * One partition of an internal topic and, while this broker leads it, its state machine.
 *
 * <pre>
 *   elsewhere ──lead──► loading ──replayed and committed──► serving
 *       ▲                  ▲ └───────────── a commit failed ◄──┘ │
 *       └────── resign ────┴────────────────────────────────────┘
 * </pre>
 *
 * <p>{@link #submit} is thread-safe: the inbox is a concurrent queue, bounded by a counter. Everything else is owned by
 * the worker context of a {@link CoordinatorVerticle}. Invariant: at most one of {@link #load} and {@link #serving} is
 * set, and only while {@link #leadership} is set.
 */
public final class CoordinatorShard<E> {
    static final int MAX_WAITING = 10_000;

    /**
     * The backoff before reloading after a failed commit. It doubles on consecutive failures, up to one second,
     * so that a failing disk or unavailable replicas do not cause a tight replay loop.
     */
    private static final Backoff RELOAD_BACKOFF = new Backoff(100, 1_000);

    private final CoordinatorKind<E> kind;
    private final TopicPartition shard;
    private final HostedPartitions partitions;
    private final LeadershipCheck leadershipCheck;
    private final Vertx vertx;
    private final Context context;
    private final Clock clock;
    private final ExpiryTimer timer;

    private final ConcurrentLinkedQueue<QueuedCommand<?>> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicBoolean iterationScheduled = new AtomicBoolean();

    private long reloadBackoffMs = RELOAD_BACKOFF.initialMs();
    private long failedMs = Long.MIN_VALUE / 2;
    private @Nullable Leadership leadership;
    private @Nullable ShardLoad<E> load;
    private @Nullable LoadedShard<E> serving;

    /** The partition of {@link #serving}, for any thread. */
    private volatile @Nullable HostedPartition servedPartition;

    CoordinatorShard(
            CoordinatorKind<E> kind,
            int partition,
            HostedPartitions partitions,
            LeadershipCheck leadershipCheck,
            Vertx vertx,
            Context context,
            Clock clock) {
        this.kind = kind;
        this.shard = new TopicPartition(kind.topic(), partition);
        this.partitions = partitions;
        this.leadershipCheck = leadershipCheck;
        this.vertx = vertx;
        this.context = context;
        this.clock = clock;
        this.timer = new ExpiryTimer(vertx, clock, due -> wake());
    }

    public TopicPartition topicPartition() {
        return shard;
    }

    /**
     * Submits a command. The future completes on the caller's context once all state that the response depends on is
     * committed, or with an error if this shard cannot serve.
     */
    public <R> Future<Outcome<R>> submit(Command<R> command) {
        Optional<HostedPartition> served = Optional.ofNullable(servedPartition);
        boolean mayBeReplaced =
                served.flatMap(HostedPartition::staleMetadataError).isPresent();
        PendingReply<R> reply = new PendingReply<>(vertx, command, mayBeReplaced);
        Optional<OperationError> stalled = served.flatMap(HostedPartition::stalledLeaderError);
        if (stalled.isPresent()) { // The command would wait for a hung disk, although another broker has taken over.
            reply.reject(ShardErrors.unconfirmed(shard, stalled.get()));
            return reply.future();
        }
        int before = waiting.getAndIncrement();
        if (before >= MAX_WAITING) {
            waiting.decrementAndGet();
            reply.reject(ShardErrors.busy(shard, before));
        } else {
            inbox.add(new QueuedCommand<>(command, reply));
            wake();
        }
        return reply.future();
    }

    /**
     * Submits a command that reports something that has already happened, and that no client would retry. It is exempt from the
     * queue limit: there is only one for each effect in flight or metadata update.
     */
    public <R> Future<Outcome<R>> submitInternal(Command<R> command) {
        PendingReply<R> reply = new PendingReply<>(vertx, command, false);
        waiting.incrementAndGet();
        inbox.add(new QueuedCommand<>(command, reply));
        wake();
        return reply.future();
    }

    private void wake() {
        if (iterationScheduled.compareAndSet(false, true)) {
            context.runOnContext(ignored -> runIteration());
        }
    }

    private void runIteration() {
        iterationScheduled.set(
                false); // Before draining the inbox, so that a later command schedules another iteration.
        LoadedShard<E> current = serving;
        if (current != null) {
            current.serve(this::next);
        } else {
            rejectQueued(notServingError());
        }
    }

    /**
     * Clients keep retrying a coordinator that reports loading. If the load is blocked for lack of a majority, they
     * must look for a new coordinator instead.
     */
    private OperationError notServingError() {
        if (load == null || leadership == null) {
            return ShardErrors.notCoordinator(shard);
        }
        return partitions
                .find(leadership.topicId(), shard.partition())
                .flatMap(HostedPartition::isolationError)
                .map(separated -> ShardErrors.unconfirmed(shard, separated))
                .orElseGet(() -> ShardErrors.loading(shard));
    }

    private @Nullable QueuedCommand<?> next() {
        QueuedCommand<?> command = inbox.poll();
        if (command != null) {
            waiting.decrementAndGet();
        }
        return command;
    }

    private void rejectQueued(OperationError operationError) {
        for (QueuedCommand<?> command = next(); command != null; command = next()) {
            command.reply().reject(operationError);
        }
    }

    private void onIterationComplete() {
        if (!inbox.isEmpty()) {
            wake();
        }
        if (serving != null) {
            serving.nextTimerNanos().ifPresent(timer::arm);
        }
    }

    // ---- leadership; on the shard's context

    /** Becomes leader for the given epoch and loads the state, unless it is already loaded. */
    void becomeLeader(Leadership term) {
        if (term.equals(leadership)) {
            return;
        }
        unload(ShardErrors.notCoordinator(shard));
        leadership = term;
        startLoad(term).begin();
    }

    /** Stops serving because this broker no longer leads the partition. */
    void resign() {
        unload(ShardErrors.notCoordinator(shard));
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
                kind, machine, partition, endOffset, term.leaderEpoch(), context, clock, new LoadedShard.Listener() {
                    @Override
                    public void turnOver() {
                        CoordinatorShard.this.onIterationComplete();
                    }

                    @Override
                    public void onFailure(OperationError operationError) {
                        unload(operationError);
                        startLoad(term).beginAfter(nextReloadMs());
                    }

                    @Override
                    public Future<Optional<OperationError>> verifyLeadership() {
                        return leadershipCheck.verify(partition, term.leaderEpoch());
                    }

                    @Override
                    public <R> Future<Outcome<R>> submit(Command<R> command) {
                        return CoordinatorShard.this.submitInternal(command);
                    }
                });
        serving = loaded;
        servedPartition = partition;
        loaded.begin();
    }

    private long nextReloadMs() {
        long nowMs = clock.monotonicMs();
        boolean again = nowMs - failedMs <= 2 * reloadBackoffMs;
        reloadBackoffMs = again ? RELOAD_BACKOFF.nextMs(reloadBackoffMs) : RELOAD_BACKOFF.initialMs();
        failedMs = nowMs;
        return reloadBackoffMs;
    }

    private void unload(OperationError operationError) {
        timer.cancel();
        if (load != null) {
            load.cancel();
            load = null;
        }
        if (serving != null) {
            serving.drop(operationError);
            serving = null;
            servedPartition = null;
        }
        wake(); // Serve the commands that queued up during the commit.
    }
}
