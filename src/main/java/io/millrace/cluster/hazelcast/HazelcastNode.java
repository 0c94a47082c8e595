package io.millrace.cluster.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import io.millrace.cluster.hazelcast.failure.HeartbeatMonitor;
import io.millrace.cluster.hazelcast.failure.MemberShutdown;
import io.millrace.cluster.hazelcast.failure.PartitionSnapshotCleaner;
import io.millrace.cluster.hazelcast.failure.StuckPromotionDetector;
import io.millrace.cluster.isrmap.SharedMap;
import io.millrace.common.Clock;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.metadata.quorum.InitialVoters;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This process's Hazelcast member. Started and closed by the thread that starts or stops the broker. */
public final class HazelcastNode implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HazelcastNode.class);

    /** A just-killed process with the same node ID remains a member until the others detect its failure. */
    private static final long DUPLICATE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** A few times the duration of a split-brain merge. */
    private static final Duration SPLIT_BRAIN_TIMEOUT = Duration.ofSeconds(30);

    /**
     * A broker that requires TLS rejects the probe immediately. One that is starting concurrently does not respond yet
     * and should not delay startup; {@link SeedJoiner} reports a late rejection.
     */
    private static final int TLS_PROBE_TIMEOUT_MS = 300;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final HazelcastInstance instance;
    private final HazelcastMembership membership;
    private final HeartbeatMonitor heartbeats;
    private final NodeAddressCache clusterManager;
    private final MemberShutdown shutdown;
    private final Clock clock;
    private final Promise<String> restartRequested = Promise.promise();
    private volatile boolean closing;

    /**
     * Why this broker is terminating its own member. The code that first detects the termination does not know the
     * cause.
     */
    private volatile Optional<String> terminationReason = Optional.empty();

    private final SeedListVoters initialVoters;
    private final Optional<MemberTls> tls;

    private HazelcastNode(HazelcastInstance instance, ClusterSettings settings, Clock clock) {
        this.instance = instance;
        this.shutdown = new MemberShutdown(instance);
        this.clock = clock;

        this.initialVoters = new SeedListVoters(
                instance.getCluster(),
                settings.seeds(),
                new InetSocketAddress(settings.host(), settings.port()),
                settings.minInitialVoters());
        this.tls = settings.tls();
        this.heartbeats = new HeartbeatMonitor(
                instance,
                HazelcastMembership::incarnationOf,
                HazelcastMembership::nodeIdOf,
                settings.failureDetection(),
                clock);
        heartbeats.start();
        this.membership = new HazelcastMembership(instance.getCluster(), heartbeats);
        this.clusterManager = new NodeAddressCache(instance, membership);
        instance.getCluster().addMembershipListener(new PartitionSnapshotCleaner(instance));
        instance.getLifecycleService().addLifecycleListener(this::onLifecycle);
    }

    /**
     * Joins the running brokers, or starts a new Hazelcast cluster for others to join.
     *
     * @throws IOException with a user-facing message if the address or node ID is in use, or the config file is invalid
     */
    public static HazelcastNode start(ClusterSettings settings, Clock clock) throws IOException {
        if (settings.tls().isEmpty()) {
            failIfPeersRequireTls(settings);
        }
        HazelcastNode node = new HazelcastNode(instance(settings), settings, clock);
        try {
            node.failIfDuplicateId(settings);
        } catch (IOException refused) {
            node.close();
            throw refused;
        }

        return node;
    }

    private static HazelcastInstance instance(ClusterSettings settings) throws IOException {
        try {
            Config config = HazelcastSettings.of(settings);
            return HazelcastInstanceFactory.newHazelcastInstance(
                    config, config.getInstanceName(), new MemberContext(settings));
        } catch (InvalidConfigurationException wrong) {
            throw new IOException("Cannot load the file specified by cluster.config: " + wrong.getMessage(), wrong);
        } catch (HazelcastException | IllegalStateException failed) {
            throw new IOException(
                    ("Cannot listen for other brokers on %s:%s (%s). Check whether the port is in use, or set"
                                    + " cluster.listen to a different address.")
                            .formatted(settings.host(), settings.port(), failed.getMessage()),
                    failed);
        }
    }

    /** Fails fast, because Hazelcast would spend minutes trying to join brokers that require a certificate. */
    private static void failIfPeersRequireTls(ClusterSettings settings) throws IOException {
        Optional<InetSocketAddress> closed = settings.seeds().parallelStream()
                .flatMap(seed -> SeedAddress.parse(seed).stream())
                .flatMap(seed -> seed.resolve().stream().map(machine -> new InetSocketAddress(machine, seed.port())))
                .filter(address ->
                        MemberProbe.of(address, Optional.empty(), TLS_PROBE_TIMEOUT_MS) == MemberProbe.REFUSED)
                .findFirst();
        if (closed.isPresent()) {
            throw new IOException(
                    ("The broker at %s requires inter-broker mTLS, but this broker has no cluster CA file. Copy"
                                    + " the file from that broker and set cluster.ca to its path.")
                            .formatted(SeedAddress.formatNumeric(
                                    closed.get().getAddress(), closed.get().getPort())));
        }
    }

    private void failIfDuplicateId(ClusterSettings settings) throws IOException {
        long deadlineNanos = clock.nowNanos() + DUPLICATE_TIMEOUT_NANOS;
        Optional<Member> elder = membership.olderDuplicateOf(settings.nodeId());
        while (elder.isPresent() && clock.nowNanos() < deadlineNanos) {
            LockSupport.parkNanos(POLL_NANOS);
            elder = membership.olderDuplicateOf(settings.nodeId());
        }
        if (elder.isPresent()) {
            throw new IOException("Node ID %s is already in use by the broker at %s. Set node.id to a different value."
                    .formatted(settings.nodeId(), elder.get().getAddress()));
        }
        log.info(
                "Joined cluster {} with brokers {}",
                settings.clusterName(),
                membership.members().keySet());
    }

    /**
     * Returns the cluster manager that connects the Vert.x event bus to the other brokers. Vert.x does not close this
     * member.
     */
    public ClusterManager clusterManager() {
        return clusterManager;
    }

    /**
     * Advertises to the other brokers that this event bus accepts TLS.
     *
     * @param onSecured called with the host and port of each remote event bus that accepts TLS, before connecting to it
     */
    public void announceTls(EventBusOptions eventBus, BiConsumer<String, Integer> onSecured) {
        eventBus.setClusterNodeMetadata(NodeAddressCache.tlsMetadata());
        clusterManager.onSecured(onSecured);
    }

    /**
     * Keeps this broker reachable over the event bus even after others considered it dead. Call once, with the Vert.x
     * instance that uses {@link #clusterManager}.
     */
    public void keepReachable(Vertx vertx) {
        keepReachable(vertx, SPLIT_BRAIN_TIMEOUT);
    }

    /** Like {@link #keepReachable(Vertx)}, with a custom timeout for a split brain to heal. */
    void keepReachable(Vertx vertx, Duration splitPatience) {
        AddressRenewal renewal = new AddressRenewal(vertx, clusterManager);
        membership.onChange(renewal::onChange);
        renewal.start(AddressRenewal.CHECK_INTERVAL_MS);
        new SplitBrainDetector(
                        vertx,
                        () -> membership.members().size(),
                        membership::departed,
                        clock,
                        splitPatience,
                        why -> terminateAndRestart(vertx, why),
                        address -> membership.probeDeparted(address, tls))
                .start();
        new StuckPromotionDetector(
                        () -> isRunning() && StuckPromotionDetector.isPromoting(instance),
                        why -> terminateAndRestart(vertx, why))
                .start(vertx);
    }

    /** Persists the addresses of the other brokers for the next start, now and after each membership change. */
    public void persistKnownPeers(Vertx vertx, KnownPeersFile met, Supplier<Set<Integer>> registered) {
        Context inTurn = vertx.getOrCreateContext();
        Runnable note = () -> inTurn.executeBlocking(() -> {
            met.update(membership.peerAddresses(), registered.get());
            return null;
        });
        membership.onChange(note);
        note.run();
    }

    /**
     * Waits for the Vert.x instance that uses {@link #clusterManager}. If the members currently do not know which of
     * them owns its subscriptions, only a restart lets this broker join.
     *
     * @throws IOException with a user-facing message
     */
    public Vertx awaitJoined(Future<Vertx> vertx) throws IOException {
        try {
            return TimedWait.await("the event bus to join the cluster", vertx);
        } catch (HazelcastException notTaken) {
            requestRestart("the other brokers could not admit this broker to the cluster");
            throw new IOException(
                    "The other brokers could not admit this broker to the cluster: " + notTaken.getMessage(), notTaken);
        }
    }

    /**
     * Returns whether a failure was caused by members regrouping or leaving, so that starting again can help. A failure
     * with a user-facing message is reported instead.
     */
    public static boolean isRegrouping(Throwable failed) {
        return failed instanceof HazelcastException || failed instanceof HazelcastInstanceNotActiveException;
    }

    /** Completes with the reason, as a sentence fragment, when this broker can recover only by restarting. */
    public Future<String> restartRequested() {
        return restartRequested.future();
    }

    /**
     * Terminates the member before requesting a restart, because a graceful shutdown would wait for members that are
     * gone.
     */
    public void terminateAndRestart(Vertx vertx, String why) {
        closing = true;
        terminationReason = Optional.of(why);
        Context caller = vertx.getOrCreateContext();
        Runnable terminate = () -> {
            try {
                shutdown.terminate();
            } finally {
                caller.runOnContext(ignored -> requestRestart(why));
            }
        };
        new Thread(terminate, "millrace-member-termination").start(); // Hazelcast may be blocking the workers.
    }

    /** Hazelcast shuts itself down when it runs out of memory. */
    private void onLifecycle(LifecycleEvent event) {
        if (event.getState() == LifecycleEvent.LifecycleState.SHUTDOWN && !closing) {
            requestRestart("the Hazelcast member shut down unexpectedly");
        }
    }

    /** Signals that this broker can recover only by restarting. The caller logs an error if that may not be enough. */
    void requestRestart(String seen) {
        String why = terminationReason.orElse(seen);
        if (restartRequested.tryComplete(why)) {
            log.warn("This broker must restart: {}", why);
        }
    }

    /** Returns the replicated map that holds the ISR map. */
    public SharedMap sharedMap() {
        return new HazelcastSharedMap(instance);
    }

    public HazelcastMembership membership() {
        return membership;
    }

    /**
     * Returns whether the Hazelcast member is still running, in whichever cluster. A terminated member cannot be
     * queried.
     */
    boolean isRunning() {
        return instance.getLifecycleService().isRunning();
    }

    HeartbeatMonitor heartbeats() {
        return heartbeats;
    }

    /** Returns a broker from the seed list that is running but belongs to a separate cluster. Probes sockets. */
    Optional<InetSocketAddress> seedInOtherCluster() {
        return initialVoters.seedInOtherCluster(address -> MemberProbe.of(address, tls) == MemberProbe.ANSWERED);
    }

    /** Returns the policy for which brokers may bootstrap a cluster. */
    InitialVoters initialVoters() {
        return initialVoters;
    }

    HazelcastInstance instance() {
        return instance;
    }

    /** Call this before closing the event loops, on which the listeners run. */
    public void removeMembershipListeners() {
        membership.removeListeners();
    }

    @Override
    public void close() {
        close(MemberShutdown.TIMEOUT);
    }

    /** Like {@link #close()}, with a custom timeout for leaving gracefully. */
    void close(Duration timeout) {
        closing = true;
        shutdown.leave(timeout);
    }

    /** Stops the member without waiting for the others, which fails all pending calls to them. */
    public void terminate() {
        closing = true;
        shutdown.terminate();
    }
}
