package io.millrace.cluster.hazelcast;

import io.millrace.common.Clock;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.quorum.MetadataLogState;
import io.millrace.metadata.quorum.Proposal;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.metadata.store.CommitOutcome;
import io.millrace.metadata.store.CommitUnknownException;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata store of a cluster member. The controller's worker submits one commit at a time and blocks while a
 * {@link QuorumVerticle} carries it out. Any thread can read the state, a volatile reference to an immutable value that
 * the verticle sets.
 */
public final class HazelcastClusterStore implements ClusterStore {
    private static final Logger LOG = LoggerFactory.getLogger(HazelcastClusterStore.class);
    private static final long COMMIT_DEADLINE_MS = 15_000;
    private static final long RESPONSE_GRACE_MS = 5_000;
    private static final long STOP_CHECK_MS = 100;
    private static final long LOG_WAITING_SECONDS = 5;

    /** After this many checks, two separate clusters would have merged if they were able to. */
    private static final int SPLIT_CLUSTER_CHECKS = 3;

    private final Vertx vertx;
    private final HazelcastNode node;
    private final FileMetadataLog metadataLog;
    private final Clock clock;
    private final List<Consumer<ClusterState>> listeners = new CopyOnWriteArrayList<>();
    private final CountDownLatch ready = new CountDownLatch(1);
    private final QuorumVerticle quorum;
    private final AtomicBoolean closed = new AtomicBoolean();
    private String deploymentId = "";
    private volatile boolean stopping;
    private volatile ClusterState state = MetadataLogState.EMPTY.state();

    private HazelcastClusterStore(
            Vertx vertx,
            HazelcastNode node,
            FileMetadataLog metadataLog,
            int nodeId,
            Clock clock,
            RandomGenerator random) {
        this.vertx = vertx;
        this.node = node;
        this.metadataLog = metadataLog;
        this.clock = clock;
        this.quorum = new QuorumVerticle(nodeId, node, metadataLog, clock, random, this::onCommitted, ready::countDown);
    }

    /**
     * Joins the metadata quorum and blocks until the metadata is available locally, logging what it is waiting for.
     *
     * @param vertx a Vert.x instance clustered over the same Hazelcast node
     * @param metadataLog closed with this store
     * @param onWaiting receives, before the wait starts, a supplier of the reason for waiting: a sentence fragment, or
     *     empty once there is none
     * @throws IOException with a user-facing message if this broker cannot join its cluster
     */
    public static HazelcastClusterStore open(
            Vertx vertx,
            HazelcastNode node,
            FileMetadataLog metadataLog,
            int nodeId,
            Clock clock,
            RandomGenerator random,
            Consumer<Supplier<String>> onWaiting)
            throws IOException {
        HazelcastClusterStore store = new HazelcastClusterStore(vertx, node, metadataLog, nodeId, clock, random);
        DeploymentOptions worker = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("millrace-metadata-" + nodeId)
                .setWorkerPoolSize(1);
        store.deploymentId =
                TimedWait.await("the metadata quorum to start", vertx.deployVerticle(store.quorum, worker));
        onWaiting.accept(store::waitingFor);
        store.awaitState();
        return store;
    }

    private void awaitState() throws IOException {
        node.restartRequested().onSuccess(lost -> ready.countDown());
        try {
            int apart = 0;
            long deadlineMs = clock.monotonicMs() + TimedWait.LONG_TIMEOUT.toMillis();
            while (!ready.await(LOG_WAITING_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("Waiting for the metadata quorum: {}", quorum.waitReason());
                if (clock.monotonicMs() >= deadlineMs) {
                    node.requestRestart(
                            "no metadata quorum has formed in " + TimedWait.LONG_TIMEOUT.toMinutes() + " minutes");
                }
                Optional<InetSocketAddress> outside = node.seedInOtherCluster();
                apart = outside.isPresent() ? apart + 1 : 0;
                if (apart >= SPLIT_CLUSTER_CHECKS) {
                    node.requestRestart("the broker at " + outside.get()
                            + " is reachable but has not admitted this broker; if this persists, check that both have the"
                            + " same cluster.name, and that you stopped all brokers for an upgrade from before 1.0");
                }
            }
            if (quorum.newerVersionError().isPresent()) {
                close();
                throw quorum.newerVersionError().get();
            }
            if (node.restartRequested().isComplete()) {
                close();
                throw new IOException("This broker failed to join the cluster (%s). Restart it."
                        .formatted(node.restartRequested().result()));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            close();
            throw new IOException("interrupted while waiting for the metadata quorum", interrupted);
        }
    }

    /** Returns why this broker cannot read or change the metadata, as a sentence fragment; empty if it can. */
    public String waitingFor() {
        return quorum.waitReason();
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public void onChange(Consumer<ClusterState> listener) {
        listeners.add(listener);
    }

    @Override
    public CommitOutcome commit(List<MetadataChange> changes, long expectedVersion) throws IOException {
        BlockingQueue<Proposal.Result> answer = new ArrayBlockingQueue<>(1);
        long deadlineMs = TimeUnit.NANOSECONDS.toMillis(clock.nowNanos()) + COMMIT_DEADLINE_MS;
        quorum.propose(new Proposal(changes, expectedVersion, deadlineMs, answer::add));
        Proposal.Result result;
        try {
            result = await(answer, deadlineMs + RESPONSE_GRACE_MS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CommitUnknownException("the broker is shutting down", true);
        }
        return switch (result) {
            case Proposal.Decided decided -> decided.outcome();
            case Proposal.Rejected refused ->
                throw new IOException("The metadata change was rejected: " + refused.reason());
            case Proposal.Undecided undecided ->
                throw new CommitUnknownException(
                        undecided.reason(), node.restartRequested().isComplete());
        };
    }

    private Proposal.Result await(BlockingQueue<Proposal.Result> answer, long deadlineMs) throws InterruptedException {
        while (true) {
            Proposal.Result result = answer.poll(STOP_CHECK_MS, TimeUnit.MILLISECONDS);
            if (result != null) {
                return result;
            }
            String unavailable = quorum.waitReason();
            if (stopping && !unavailable.isEmpty()) {
                return new Proposal.Undecided("the broker is shutting down, and " + unavailable);
            }
            if (TimeUnit.NANOSECONDS.toMillis(clock.nowNanos()) >= deadlineMs) {
                return new Proposal.Undecided("the request timed out");
            }
        }
    }

    @Override
    public boolean hasQuorum() {
        return quorum.waitReason().isEmpty();
    }

    @Override
    public OptionalLong logEndVersion() {
        MetadataLogState tail = metadataLog.tail();
        return tail.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(tail.last().version());
    }

    @Override
    public void stopWaitingForQuorum() {
        stopping = true;
    }

    private void onCommitted(ClusterState next) {
        state = next;
        listeners.forEach(listener -> listener.accept(next));
    }

    @Override
    public void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            TimedWait.await("the metadata quorum to stop", vertx.undeploy(deploymentId));
        }
    }
}
