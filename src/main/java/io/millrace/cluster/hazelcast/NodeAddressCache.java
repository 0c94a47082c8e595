package io.millrace.cluster.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.WorkerExecutorInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import io.vertx.spi.cluster.hazelcast.impl.HazelcastRegistrationInfo;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The Vert.x cluster manager, extended with caching and with per-broker metadata that shows whether an event bus
 * accepts TLS.
 *
 * <p>The superclass reads Hazelcast's maps on the sender's worker without a timeout, which would block the single
 * thread of the metadata log or of a coordinator. This class reads them rarely, and on dedicated threads.
 *
 * <p>Thread-safe, like the superclass.
 */
final class NodeAddressCache extends HazelcastClusterManager {
    private static final String TLS = "tls";
    private static final String ADDRESSES = "__vertx.subs";
    private static final String ENDPOINTS = "__vertx.nodeInfo";
    private static final int READING_THREADS = 2;

    /**
     * Bounds the endpoint cache. It keeps entries for former members, because a partitioned process rejoins with the
     * same endpoint.
     */
    private static final int MAX_ENDPOINTS = 256;

    private final HazelcastInstance instance;
    private final HazelcastMembership membership;

    /** This broker's entries in the subscription map. */
    private final Set<Subscription> ownSubscriptions = ConcurrentHashMap.newKeySet();

    /** The event bus endpoint of each process, which never changes. */
    private final Map<String, NodeInfo> endpoints = new ConcurrentHashMap<>();

    /** Strong references, because Vert.x shuts down an unreferenced pool. */
    private final List<WorkerExecutorInternal> pools = new CopyOnWriteArrayList<>();

    /** The members as of the last membership change. */
    private final AtomicReference<Map<Integer, UUID>> members;

    private volatile BiConsumer<String, Integer> onSecured = (host, port) -> {};
    private volatile @Nullable SubscriptionFilter registrations;
    private volatile @Nullable Readers readers;

    /** The two readers use separate threads, so that overdue subscription lookups do not block endpoint lookups. */
    private record Readers(AddressLookups addresses, Context endpoints) {}

    private record Subscription(String address, RegistrationInfo registration) {}

    NodeAddressCache(HazelcastInstance instance, HazelcastMembership membership) {
        super(instance);
        this.instance = instance;
        this.membership = membership;
        this.members = new AtomicReference<>(membership.members());
        membership.onChange(this::evictDeparted);
    }

    /**
     * Evicts the cached subscriptions of brokers that left. The superclass does so only after cleaning up the maps,
     * which can take minutes. Routes to the remaining brokers are kept, because they are about to hold an election.
     */
    private void evictDeparted() {
        Map<Integer, UUID> now = membership.members();
        Map<Integer, UUID> before = members.getAndSet(now);
        SubscriptionFilter heard = registrations;
        if (heard != null) {
            heard.invalidateBrokers(node -> !Objects.equals(before.get(node), now.get(node)));
        }
    }

    static JsonObject tlsMetadata() {
        return new JsonObject().put(TLS, true);
    }

    /** Registers a listener that is notified of each remote event bus that accepts TLS, before connecting to it. */
    void onSecured(BiConsumer<String, Integer> listener) {
        onSecured = listener;
    }

    @Override
    public void init(Vertx vertx) {
        super.init(vertx);
        AddressLookups addresses = new AddressLookups(
                reader(vertx, "millrace-addresses"),
                this::readSubscribers,
                membership::members,
                address -> Objects.requireNonNull(registrations).invalidate(address));
        readers = new Readers(addresses, reader(vertx, "millrace-places"));
    }

    private Context reader(Vertx vertx, String name) {
        VertxInternal internal = (VertxInternal) vertx;
        WorkerExecutorInternal threads = internal.createSharedWorkerExecutor(name, READING_THREADS);
        pools.add(threads);
        return internal.contextBuilder()
                .withThreadingModel(ThreadingModel.EVENT_LOOP)
                .withWorkerPool(threads.pool())
                .build();
    }

    @Override
    public void getNodeInfo(String nodeId, Completable<NodeInfo> asked) {
        Objects.requireNonNull(readers).endpoints().runOnContext(ignored -> {
            NodeInfo known = endpoints.get(nodeId);
            if (known != null && isMember(nodeId)) {
                found(nodeId, known, asked);
            } else {
                readEndpoint(nodeId, asked);
            }
        });
    }

    private void readEndpoint(String nodeId, Completable<NodeInfo> asked) {
        super.getNodeInfo(nodeId, (node, failure) -> {
            if (failure == null) {
                found(nodeId, node, asked);
            } else {
                invalidateSubscribers(); // The event bus is sending to a departed member, so its cache is stale.
                asked.fail(failure);
            }
        });
    }

    private void found(String nodeId, NodeInfo node, Completable<NodeInfo> asked) {
        if (node.metadata() != null && node.metadata().getBoolean(TLS, false)) {
            onSecured.accept(node.host(), node.port());
        }
        if (endpoints.size() >= MAX_ENDPOINTS) {
            endpoints.keySet().removeIf(other -> !isMember(other));
        }
        endpoints.put(nodeId, node);
        asked.succeed(node);
    }

    private boolean isMember(String nodeId) {
        return incarnations().contains(nodeId);
    }

    /** Unlike {@link #getNodes}, works after this member has terminated. */
    private List<String> incarnations() {
        return membership.incarnations().stream().map(UUID::toString).toList();
    }

    private void invalidateSubscribers() {
        SubscriptionFilter heard = registrations;
        if (heard != null) {
            heard.registrationsLost();
        }
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        registrations = new SubscriptionFilter(listener, this::incarnations);
        super.registrationListener(registrations);
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> asked) {
        Objects.requireNonNull(readers).addresses().find(address, asked);
    }

    private void readSubscribers(String address, Completable<List<RegistrationInfo>> asked) {
        SubscriptionFilter heard = Objects.requireNonNull(registrations);
        heard.recordLookup(address);
        super.getRegistrations(
                address,
                (found, failure) ->
                        asked.complete(failure == null ? heard.subscribersOf(address, found) : found, failure));
    }

    @Override
    public void addRegistration(String address, RegistrationInfo registration, Completable<Void> added) {
        if (!registration.localOnly()) {
            ownSubscriptions.add(new Subscription(address, registration));
        }
        super.addRegistration(address, registration, added);
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo registration, Completable<Void> removed) {
        ownSubscriptions.remove(new Subscription(address, registration));
        super.removeRegistration(address, registration, removed);
    }

    /**
     * Returns whether the maps contain everything that others need to reach this broker. Blocks while the maps are
     * unresponsive.
     */
    boolean isListed() {
        Set<Subscription> missing = new HashSet<>(ownSubscriptions);
        instance.<String, HazelcastRegistrationInfo>getMultiMap(ADDRESSES)
                .entrySet()
                .forEach(entry -> missing.remove(
                        new Subscription(entry.getKey(), entry.getValue().unwrap())));
        return missing.isEmpty() && instance.getMap(ENDPOINTS).containsKey(getNodeId());
    }

    /** A terminated member has already left. */
    @Override
    public void leave(Completable<Void> left) {
        super.leave((done, failure) -> left.complete(
                null, failure instanceof HazelcastInstanceNotActiveException ? stopEventThread() : failure));
    }

    /**
     * The superclass leaves this thread running if the member has terminated, and the thread would keep the whole broker in memory
     * after an automatic restart. Returns the failure, if any.
     */
    private @Nullable Throwable stopEventThread() {
        try {
            Field executor = HazelcastClusterManager.class.getDeclaredField("eventExecutor");
            executor.setAccessible(true);
            ((ExecutorService) executor.get(this)).shutdownNow();
            return null;
        } catch (ReflectiveOperationException failure) {
            return failure;
        }
    }
}
