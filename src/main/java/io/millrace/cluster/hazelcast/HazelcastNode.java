package io.millrace.cluster.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import io.millrace.cluster.journal.NewerVersionException;
import io.millrace.cluster.quorum.Founders;
import io.millrace.cluster.register.RegisterDriver;
import io.millrace.common.Clock;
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
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This process among the others of its cluster. Started and closed by the thread that starts or stops the node. */
public final class HazelcastNode implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HazelcastNode.class);

    /** A process of the same number that was killed a moment ago is a member until the others have noticed. */
    private static final long DUPLICATE_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Some times as long as two clusters take to become one. */
    private static final Duration SPLIT_PATIENCE = Duration.ofSeconds(30);

    /**
     * A node that takes no strangers says so at once. One that starts beside this one does not answer yet, and is not to be waited for; a
     * late refusal is told by the {@link SeedJoiner}.
     */
    private static final int REFUSAL_MS = 300;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final HazelcastInstance instance;
    private final NameCheck names;
    private final HazelcastMembership membership;
    private final KnownNodes clusterManager;
    private final Clock clock;
    private final Promise<String> restartWanted = Promise.promise();
    private volatile boolean closing;

    /** Why this node ends its own membership: whoever notices that first knows only that it has ended. */
    private volatile Optional<String> endedFor = Optional.empty();

    private final int cpMemberCount;
    private final NamedNodes founders;
    private final Optional<MemberTls> tls;

    private HazelcastNode(HazelcastInstance instance, NameCheck names, ClusterSettings settings, Clock clock) {
        this.instance = instance;
        this.names = names;
        this.clock = clock;
        this.cpMemberCount = settings.cpMemberCount();
        this.founders = new NamedNodes(
                instance.getCluster(),
                settings.seeds(),
                new InetSocketAddress(settings.host(), settings.port()),
                settings.leastFounders());
        this.tls = settings.tls();
        this.membership = new HazelcastMembership(instance.getCluster());
        this.clusterManager = new KnownNodes(instance, membership);
        instance.getLifecycleService().addLifecycleListener(this::onLifecycle);
    }

    /**
     * Joins the nodes that are there, or begins a cluster for others to join.
     *
     * @throws IOException with a sentence for a person: address in use, bad file, node number in use
     */
    public static HazelcastNode start(ClusterSettings settings, Clock clock) throws IOException {
        if (settings.tls().isEmpty()) {
            refuseToKnock(settings);
        }
        NameCheck names = new NameCheck(settings.register() == RegisterNeed.NEVER);
        HazelcastNode node = new HazelcastNode(instance(settings, names), names, settings, clock);
        try {
            node.refuseDuplicate(settings);
        } catch (IOException refused) {
            node.close();
            throw refused;
        }
        if (settings.register() == RegisterNeed.WHERE_OTHERS_DO && node.membership.hasRegister()) {
            node.close();
            return start(settings.withRegister(), clock);
        }
        return node;
    }

    private static HazelcastInstance instance(ClusterSettings settings, NameCheck names) throws IOException {
        try {
            Config config = HazelcastSettings.of(settings).setManagedContext(names);
            return HazelcastInstanceFactory.newHazelcastInstance(
                    config, config.getInstanceName(), new MemberContext(settings, names));
        } catch (InvalidConfigurationException wrong) {
            throw new IOException("The file named by cluster.config cannot be used: " + wrong.getMessage(), wrong);
        } catch (HazelcastException | IllegalStateException failed) {
            throw new IOException(
                    "Cannot talk to other nodes at %s:%d (%s): is the port in use? Name another one with cluster.listen."
                            .formatted(settings.host(), settings.port(), failed.getMessage()),
                    failed);
        }
    }

    /** Hazelcast would try for minutes to join nodes that take nobody without a certificate. */
    private static void refuseToKnock(ClusterSettings settings) throws IOException {
        Optional<InetSocketAddress> closed = settings.seeds().parallelStream()
                .flatMap(seed -> SeedAddress.parse(seed).stream())
                .flatMap(seed -> seed.machines().stream().map(machine -> new InetSocketAddress(machine, seed.port())))
                .filter(address -> Greeting.of(address, Optional.empty(), REFUSAL_MS) == Greeting.REFUSED)
                .findFirst();
        if (closed.isPresent()) {
            throw new IOException(
                    ("The node at %s takes only nodes that have the key file of its cluster, and this one has none."
                                    + " Copy the file from there, and name it with cluster.ca.")
                            .formatted(SeedAddress.inNumbers(
                                    closed.get().getAddress(), closed.get().getPort())));
        }
    }

    private void refuseDuplicate(ClusterSettings settings) throws IOException {
        long deadlineNanos = clock.nowNanos() + DUPLICATE_PATIENCE_NANOS;
        Optional<Member> elder = membership.elderOf(settings.nodeId());
        while (elder.isPresent() && clock.nowNanos() < deadlineNanos) {
            LockSupport.parkNanos(POLL_NANOS);
            elder = membership.elderOf(settings.nodeId());
        }
        if (elder.isPresent()) {
            throw new IOException("Node number %d is in use by a node at %s. Give this node another one with node.id."
                    .formatted(settings.nodeId(), elder.get().getAddress()));
        }
        log.info(
                "Joined cluster {} with nodes {}",
                settings.clusterName(),
                membership.members().keySet());
    }

    /** For Vert.x, whose event bus then reaches the other nodes; it does not close this. */
    public ClusterManager clusterManager() {
        return clusterManager;
    }

    /**
     * Makes the event bus tell the others that it takes TLS.
     *
     * @param onSecured is told where others do, before they are connected to
     */
    public void announceTls(EventBusOptions eventBus, BiConsumer<String, Integer> onSecured) {
        eventBus.setClusterNodeMetadata(KnownNodes.secured());
        clusterManager.onSecured(onSecured);
    }

    /** Keeps this node within reach of the others' event bus whatever they took it for; once, for the Vert.x of {@link #clusterManager}. */
    public void keepWithinReach(Vertx vertx) {
        keepWithinReach(vertx, SPLIT_PATIENCE);
    }

    /** As the other method, with another time for a split to heal. */
    void keepWithinReach(Vertx vertx, Duration splitPatience) {
        AddressRenewal renewal = new AddressRenewal(vertx, clusterManager);
        membership.onChange(renewal::onChange);
        renewal.start(AddressRenewal.LOOK_MS);
        new SplitWatch(
                        vertx,
                        () -> membership.members().size(),
                        membership::departed,
                        clock,
                        splitPatience,
                        why -> endAndRestart(vertx, why),
                        address -> Greeting.of(address, tls) == Greeting.ANSWERED)
                .start();
        new PromotionWatch(() -> isRunning() && PromotionWatch.isTakingOver(instance), why -> endAndRestart(vertx, why))
                .start(vertx);
    }

    /** Notes now and with each change where the others are, for the next start. */
    public void noteWhoIsMet(Vertx vertx, MetNodes met, Supplier<Set<Integer>> registered) {
        Context inTurn = vertx.getOrCreateContext();
        Runnable note = () -> inTurn.executeBlocking(() -> {
            met.note(membership.places(), registered.get());
            return null;
        });
        membership.onChange(note);
        note.run();
    }

    /**
     * Waits for the Vert.x of {@link #clusterManager}. When the others do not know at the moment who of them keeps its subscriptions, only
     * a new start finds into the cluster.
     *
     * @throws IOException with a sentence for a person
     */
    public Vertx awaitJoined(Future<Vertx> vertx) throws IOException {
        try {
            return vertx.await();
        } catch (HazelcastException notTaken) {
            wantRestart("the other nodes could not take it in");
            throw new IOException("The other nodes could not take this one in: " + notTaken.getMessage(), notTaken);
        }
    }

    /**
     * Whether something failed because the members are sorting themselves out anew, or are gone: then another start helps. A failure that has
     * a sentence for a person is told instead.
     */
    public static boolean isRegrouping(Throwable failed) {
        return failed instanceof HazelcastException || failed instanceof HazelcastInstanceNotActiveException;
    }

    /** Completes, with the reason as part of a sentence, once this node does its part again only after a new start. */
    public Future<String> restartWanted() {
        return restartWanted.future();
    }

    /** Ends the membership first: whatever stops then would wait for members that are gone. */
    public void endAndRestart(Vertx vertx, String why) {
        closing = true;
        endedFor = Optional.of(why);
        vertx.executeBlocking(() -> {
                    instance.getLifecycleService().terminate();
                    return null;
                })
                .onComplete(ended -> wantRestart(why));
    }

    /** Hazelcast ends itself when it runs out of memory. */
    private void onLifecycle(LifecycleEvent event) {
        if (event.getState() == LifecycleEvent.LifecycleState.SHUTDOWN && !closing) {
            wantRestart("its Hazelcast member has ended by itself");
        }
    }

    /** Notes that nothing but a new start helps this node. */
    void wantRestart(String seen) {
        String why = endedFor.orElse(seen);
        if (restartWanted.tryComplete(why)) {
            log.error("This node has to start again: {}", why);
        }
    }

    public HazelcastMembership membership() {
        return membership;
    }

    /** Whether this is still a member, of whichever cluster; nothing can be asked of one that has ended. */
    boolean isRunning() {
        return instance.getLifecycleService().isRunning();
    }

    /** This node's part in the head register; empty where it has none. */
    Optional<RegisterDriver> register(int nodeId, RandomGenerator random, Consumer<NewerVersionException> onNewer) {
        return cpMemberCount == 0
                ? Optional.empty()
                : Optional.of(new RegisterDriver(
                        nodeId,
                        instance,
                        cpMemberCount,
                        founders,
                        random,
                        membership::allKnowElections,
                        this::wantRestart,
                        onNewer));
    }

    /** Whether this node meets others with a head register, and has none. */
    boolean lacksRegister() {
        return cpMemberCount == 0 && membership.hasRegister();
    }

    /** A node that this one's list names, and that is there in another cluster; asks sockets. */
    Optional<InetSocketAddress> namedOutside() {
        return founders.outside(address -> Greeting.of(address, tls) == Greeting.ANSWERED);
    }

    /** This node's history is one of elections from now on. */
    void onElections() {
        names.onElections();
    }

    /** Which nodes may found a cluster. */
    Founders founders() {
        return founders;
    }

    HazelcastInstance instance() {
        return instance;
    }

    @Override
    public void close() {
        closing = true;
        instance.shutdown();
    }
}
