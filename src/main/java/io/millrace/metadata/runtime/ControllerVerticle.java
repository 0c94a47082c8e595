package io.millrace.metadata.runtime;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.ProducerIdsAllocated;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.metadata.store.CommitOutcome;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata event loop of this broker, running on a worker context. It dequeues pending commands, evaluates them
 * sequentially, commits all their changes at once, lets every listener apply the new image, and only then responds. As
 * a result, a resource reported as created is ready for use, and many small commands share one commit.
 *
 * <p>In a cluster, every broker evaluates its own commands. The store orders the commits and rejects those based on a
 * stale state, whose commands are then evaluated again. Commits from other brokers are applied in the same way.
 * Background changes are made only by the elected controller; see {@link ControllerBackgroundTasks}.
 *
 * <p>An error states whether the change can still take effect. A command that has not been proposed expires with its
 * {@link RequestScope}.
 *
 * <p>Commands arrive from any thread through a bounded concurrent queue. Any thread can read the current image, a
 * volatile reference to an immutable value. Only the worker changes the remaining state.
 */
public final class ControllerVerticle extends VerticleBase implements MetadataCommands, ClusterView {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerVerticle.class);

    private static final long RECONCILE_INTERVAL_MS = 1_000;

    private final ClusterStore store;
    private final Optional<ControllerBackgroundTasks> backgroundTasks;
    private final CommandQueue queue = new CommandQueue();
    private final ImagePublisher publisher;
    private final MetadataVersionWaiters versionWaiters = new MetadataVersionWaiters();
    private final CommitFailures failures = new CommitFailures();
    private Optional<MetadataLimits> limits = Optional.empty();
    private BiConsumer<ClusterImage, List<MetadataChange>> commitObserver = (before, changes) -> {};
    private boolean reconcileDue;

    /** Set after an image was applied, so that a stream of other brokers' commits cannot keep the commands waiting. */
    private boolean commandsGoFirst;

    /** Set after a conflict, which proves that there is a quorum. */
    private boolean retrying;

    private volatile boolean stopped;

    /** Creates the controller of a standalone broker. The caller remains responsible for closing the store. */
    public ControllerVerticle(ClusterStore store, List<ImageListener> listeners) {
        this(store.state().image().controllerId(), store, listeners, Optional.empty());
    }

    /** Creates the controller component of a cluster member. The caller remains responsible for closing the store. */
    public ControllerVerticle(int nodeId, ClusterStore store, ControllerBackgroundTasks backgroundTasks) {
        this(nodeId, store, List.of(), Optional.of(backgroundTasks));
    }

    private ControllerVerticle(
            int nodeId,
            ClusterStore store,
            List<ImageListener> listeners,
            Optional<ControllerBackgroundTasks> backgroundTasks) {
        this.store = store;
        this.backgroundTasks = backgroundTasks;
        this.publisher = new ImagePublisher(
                nodeId,
                backgroundTasks.isPresent(),
                listeners,
                ClusterState.empty(store.state().image().controllerId()).image());
    }

    /** Adds a listener, which is notified of each image after those added earlier. Must be called before deployment. */
    public void subscribe(ImageListener listener) {
        publisher.add(listener);
    }

    /** Sets the observer of this broker's own commits, which gets the image before each. Must be called before deployment. */
    public void observeCommits(BiConsumer<ClusterImage, List<MetadataChange>> observer) {
        commitObserver = observer;
    }

    /** Rejects commands that exceed these limits. Must be called before deployment. */
    public void enforce(MetadataLimits enforced) {
        limits = Optional.of(enforced);
        subscribe(enforced);
    }

    /** Completes when the broker has applied its stored metadata and opened its partitions. */
    @Override
    public Future<?> start() {
        store.onChange(state -> onWorker(this::processQueue));
        backgroundTasks.ifPresent(upkeep -> {
            upkeep.onWorkAvailable(() -> onWorker(this::scheduleReconcile));
            vertx.setPeriodic(RECONCILE_INTERVAL_MS, tick -> scheduleReconcile());
        });
        return publish(store.state());
    }

    /**
     * Rejects all queued and future commands. Call this before stopping: the stop is queued on the worker, and without
     * a quorum each commit ahead of it would delay it until the commit times out. Callable from any thread.
     */
    public void rejectCommands() {
        stopped = true;
        store.stopWaitingForQuorum();
    }

    /**
     * Completes when no image is being applied, because listeners complete on this worker and need it to be running.
     */
    @Override
    public Future<?> stop() {
        stopped = true;
        rejectAll(); // Queued commands need not wait until the current image is applied.
        return publisher.whenApplied().onComplete(quiet -> {
            rejectAll();
            versionWaiters.close();
        });
    }

    @Override
    public ClusterImage image() {
        return publisher.image();
    }

    @Override
    public ClusterImage newestImage() {
        return store.state().image();
    }

    @Override
    public boolean isQuorumLost() {
        ClusterState state = store.state();
        Set<Integer> voters = state.image().voters();
        return backgroundTasks.isPresent()
                && liveBrokers(state).stream().filter(voters::contains).count() <= voters.size() / 2;
    }

    @Override
    public int controllerEpoch() {
        return store.state().controllerEpoch();
    }

    @Override
    public int featureLevel() {
        return store.state().featureLevel();
    }

    @Override
    public int highestSchemaId(String schemaContext) {
        return store.state().highestSchemaIds().getOrDefault(schemaContext, 0);
    }

    @Override
    public <R> Future<Outcome<R>> submit(Command<R> command) {
        Promise<Outcome<R>> promise = promiseOfCaller(vertx);
        PendingCommand<R> pending = new PendingCommand<>(command, promise);
        RequestScope.attach(vertx, pending, promise.future(), this::whyWaiting);
        if (queue.offer(pending)) {
            context.runOnContext(arrived -> processQueue());
        } else {
            pending.reject(
                    Reason.THROTTLED, CommandQueue.MAX_WAITING + " metadata changes are already queued. Retry later.");
        }
        return promise.future();
    }

    private String whyWaiting() {
        return store.hasQuorum()
                ? "earlier metadata changes were being committed"
                : "this broker could not reach a majority of the metadata quorum";
    }

    /**
     * Waits until this broker has applied the given metadata version or a later one. Callable from any thread;
     * completes on the caller's context.
     *
     * @return false if the broker is shutting down or there are too many waiters
     */
    public Future<Boolean> awaitApplied(long version) {
        Promise<Boolean> acting = promiseOfCaller(vertx);
        if (image().version() >= version) {
            acting.complete(true);
        } else if (stopped) {
            acting.complete(false);
        } else {
            context.runOnContext(arrived -> await(version, acting));
        }
        return acting.future();
    }

    private void await(long version, Promise<Boolean> acting) {
        if (image().version() >= version) {
            acting.complete(true);
        } else if (stopped) {
            acting.complete(false);
        } else {
            versionWaiters.add(version, acting);
        }
    }

    private static <T> Promise<T> promiseOfCaller(Vertx vertx) {
        return ((ContextInternal) vertx.getOrCreateContext()).promise();
    }

    /** Runs work for external callers, which may call after this verticle has stopped and its worker is gone. */
    private void onWorker(Runnable work) {
        if (!stopped) {
            context.runOnContext(called -> work.run());
        }
    }

    /** Schedules a run of the background tasks, unless one is already queued. */
    private void scheduleReconcile() {
        if (backgroundTasks.isPresent() && !reconcileDue) {
            reconcileDue = true;
            onWorker(this::processQueue);
        }
    }

    /**
     * Applies commits from other brokers and processes queued commands, in turns. Does nothing while an image is still
     * being applied.
     */
    private void processQueue() {
        if (stopped) {
            rejectAll();
            return;
        }
        if (publisher.publishing()) {
            return;
        }
        ClusterState state = store.state();
        boolean hasCommands = reconcileDue || !queue.isEmpty();
        if (!isPublished(state) && !(hasCommands && commandsGoFirst)) {
            publish(state);
        } else {
            commandsGoFirst = false;
            if (hasCommands) {
                commit(queue.takeBatch());
            }
        }
    }

    private boolean isPublished(ClusterState state) {
        return state.image().version() == publisher.image().version();
    }

    /** Puts the background tasks first if they are due, so that fencing never waits in the queue. */
    private List<PendingCommand<?>> withBackgroundTasks(List<PendingCommand<?>> commands) {
        List<PendingCommand<?>> batch = new ArrayList<>(commands);
        if (reconcileDue) {
            reconcileDue = false;
            batch.add(
                    0,
                    new PendingCommand<>(
                            state ->
                                    new Decision<>(backgroundTasks.orElseThrow().decide(state), true),
                            Promise.<Outcome<Boolean>>promise()));
        }
        return batch;
    }

    private void rejectAll() {
        while (!queue.isEmpty()) {
            queue.takeBatch().forEach(command -> command.reject(Reason.SHUTTING_DOWN, "The broker is shutting down."));
        }
    }

    private void commit(List<PendingCommand<?>> commands) {
        List<PendingCommand<?>> batch = withBackgroundTasks(commands);
        ClusterState state = store.state();
        List<MetadataChange> cleared = publisher.cleared();
        boolean probe = !retrying && !store.hasQuorum();
        retrying = false;
        while (true) { // Repeats only after the probe, and after a command has expired.
            List<PendingCommand<?>> accepted = new ArrayList<>();
            List<MetadataChange> changes = decide(batch, state, accepted);
            changes.addAll(cleared);
            if (changes.isEmpty()) {
                if (isPublished(state)) {
                    finish(batch);
                } else {
                    publish(state).onSuccess(applied -> finish(batch));
                }
                return;
            }
            try {
                if (probe) {
                    state = awaitQuorum(state);
                    probe = false;
                } else if (accepted.stream().allMatch(PendingCommand::markProposed)) {
                    switch (store.commit(changes, state.image().version())) {
                        case CommitOutcome.Committed committed -> {
                            failures.onSuccess();
                            publisher.markCommitted(cleared);
                            publish(committed.state()).onSuccess(acted -> finish(batch));
                            commitObserver.accept(state.image(), changes);
                        }
                        case CommitOutcome.Conflict conflict -> retryAfter(conflict.current(), commands);
                    }
                    return;
                }
            } catch (IOException failed) {
                reject(batch, failures.onFailure(failed, !probe, stopped));
                return;
            }
            accepted.forEach(PendingCommand::markWaiting);
        }
    }

    /** Applies the commit that came first before the commands are evaluated again, because it may be a failover. */
    private void retryAfter(ClusterState current, List<PendingCommand<?>> commands) {
        commands.forEach(PendingCommand::onConflict);
        queue.putBack(commands.stream().filter(command -> !command.hasEnded()).toList());
        retrying = true;
        publish(current);
    }

    /**
     * Proposes an entry that changes nothing, and returns the state once the quorum has decided on it. A proposal cannot
     * be withdrawn, so commands wait behind this one while the quorum is in doubt, and can still expire.
     */
    private ClusterState awaitQuorum(ClusterState state) throws IOException {
        CommitOutcome outcome = store.commit(
                List.of(new ProducerIdsAllocated(state.nextProducerId())),
                state.image().version());
        return switch (outcome) {
            case CommitOutcome.Committed committed -> committed.state();
            case CommitOutcome.Conflict conflict -> conflict.current();
        };
    }

    private void reject(List<PendingCommand<?>> batch, OperationError error) {
        batch.forEach(command -> command.reject(error));
        onWorker(this::processQueue);
    }

    /**
     * Evaluates each command against the state left by the previous ones. A command that throws is dropped from the
     * batch without affecting the others. So is a second command that registers or unregisters a broker, because voter
     * changes are committed one at a time.
     *
     * @param accepted receives the commands whose results depend on the returned changes
     */
    private List<MetadataChange> decide(
            List<PendingCommand<?>> batch, ClusterState state, List<PendingCommand<?>> accepted) {
        List<MetadataChange> changes = new ArrayList<>();
        ClusterState current = state;
        for (PendingCommand<?> command : batch) {
            if (command.hasEnded()) {
                continue;
            }
            try {
                Outcome<List<MetadataChange>> admitted = FeatureLevelDecisions.admit(current, command.decide(current));
                if (admitted instanceof Outcome.Refused<?> refused) {
                    command.reject(refused.error());
                    continue;
                }
                List<MetadataChange> decided = admitted.orElseThrow();
                ClusterState next = decided.isEmpty() ? current : current.apply(decided);
                if (next.brokerChangesSince(state) > 1) {
                    command.reject(
                            Reason.THROTTLED,
                            "Another broker is being registered or removed. Retry after that change completes.");
                    continue;
                }
                ClusterImage before = current.image();
                Optional<OperationError> exceeded =
                        limits.flatMap(limit -> limit.check(decided, publisher.image(), before, next.image()));
                if (exceeded.isPresent()) {
                    command.reject(exceeded.get());
                    continue;
                }
                current = next;
                changes.addAll(decided);
                accepted.add(command);
            } catch (RuntimeException bug) {
                LOG.error("A metadata command failed", bug);
                command.fail(bug);
            }
        }
        return changes;
    }

    private void finish(List<PendingCommand<?>> batch) {
        batch.forEach(PendingCommand::reply);
        context.runOnContext(next -> processQueue());
    }

    private Future<Void> publish(ClusterState state) {
        return publisher.publish((ContextInternal) context, state).onSuccess(acted -> {
            commandsGoFirst = true;
            versionWaiters.onApplied(publisher.image().version());
            context.runOnContext(next -> processQueue());
            scheduleReconcile();
        });
    }

    @Override
    public Set<Integer> liveBrokers(ClusterState state) {
        return backgroundTasks
                .map(ControllerBackgroundTasks::liveBrokers)
                .orElseGet(() -> MetadataCommands.super.liveBrokers(state));
    }

    @Override
    public Map<Integer, Integer> supportedLevels(ClusterState state) {
        return backgroundTasks
                .map(ControllerBackgroundTasks::supportedLevels)
                .orElseGet(() -> MetadataCommands.super.supportedLevels(state));
    }
}
