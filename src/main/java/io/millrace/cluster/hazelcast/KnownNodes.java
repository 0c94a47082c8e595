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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What Vert.x knows of the other nodes, which may say that their event bus takes TLS.
 *
 * <p>The class above it reads Hazelcast's tables on the worker of whoever sends a message, for as long as that takes: that would be the one
 * thread of the metadata's journal, or of a coordinator. Here they are read by threads of their own, and seldom.
 *
 * <p>Thread-safe, as the class above it.
 */
final class KnownNodes extends HazelcastClusterManager {
    private static final String TLS = "tls";
    private static final String ADDRESSES = "__vertx.subs";
    private static final String PLACES = "__vertx.nodeInfo";
    private static final int READING_THREADS = 2;

    /** Places that are kept although their processes are no members: one that was cut off comes back as it was. */
    private static final int MOST_PLACES = 256;

    private final HazelcastInstance instance;
    private final HazelcastMembership membership;

    /** What this node has put into the table of addresses. */
    private final Set<Hearer> own = ConcurrentHashMap.newKeySet();

    /** Where the event bus of a process listens, which never changes. */
    private final Map<String, NodeInfo> places = new ConcurrentHashMap<>();

    /** Vert.x ends the threads of a pool that nobody refers to any more. */
    private final List<WorkerExecutorInternal> pools = new CopyOnWriteArrayList<>();

    /** As they were at the last change. */
    private final AtomicReference<Map<Integer, UUID>> members;

    private volatile BiConsumer<String, Integer> onSecured = (host, port) -> {};
    private volatile @Nullable MembersOnly registrations;
    private volatile @Nullable Readers readers;

    /** Have threads of their own, so that addresses that are overdue keep nobody from finding a place. */
    private record Readers(AddressLookups addresses, Context places) {}

    private record Hearer(String address, RegistrationInfo registration) {}

    KnownNodes(HazelcastInstance instance, HazelcastMembership membership) {
        super(instance);
        this.instance = instance;
        this.membership = membership;
        this.members = new AtomicReference<>(membership.members());
        membership.onChange(this::forgetWhoLeft);
    }

    /**
     * The class above does so only when it has cleared the tables, which may take minutes. The ways to those who stay are kept: they are about
     * to elect.
     */
    private void forgetWhoLeft() {
        Map<Integer, UUID> now = membership.members();
        Map<Integer, UUID> before = members.getAndSet(now);
        MembersOnly heard = registrations;
        if (heard != null) {
            heard.forgetOf(node -> !Objects.equals(before.get(node), now.get(node)));
        }
    }

    static JsonObject secured() {
        return new JsonObject().put(TLS, true);
    }

    /** Has somebody told of each event bus that takes TLS, before it is connected to. */
    void onSecured(BiConsumer<String, Integer> listener) {
        onSecured = listener;
    }

    @Override
    public void init(Vertx vertx) {
        super.init(vertx);
        AddressLookups addresses = new AddressLookups(
                reader(vertx, "millrace-addresses"),
                this::readWhoHears,
                membership::members,
                address -> Objects.requireNonNull(registrations).forget(address));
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
        Objects.requireNonNull(readers).places().runOnContext(ignored -> {
            NodeInfo known = places.get(nodeId);
            if (known != null && isMember(nodeId)) {
                found(nodeId, known, asked);
            } else {
                readPlace(nodeId, asked);
            }
        });
    }

    private void readPlace(String nodeId, Completable<NodeInfo> asked) {
        super.getNodeInfo(nodeId, (node, failure) -> {
            if (failure == null) {
                found(nodeId, node, asked);
            } else {
                forgetWhoHears(); // The event bus sends to somebody who is gone: what it read is old.
                asked.fail(failure);
            }
        });
    }

    private void found(String nodeId, NodeInfo node, Completable<NodeInfo> asked) {
        if (node.metadata() != null && node.metadata().getBoolean(TLS, false)) {
            onSecured.accept(node.host(), node.port());
        }
        if (places.size() >= MOST_PLACES) {
            places.keySet().removeIf(other -> !isMember(other));
        }
        places.put(nodeId, node);
        asked.succeed(node);
    }

    private boolean isMember(String nodeId) {
        return incarnations().contains(nodeId);
    }

    /** Unlike {@link #getNodes}, also of a member that has ended. */
    private List<String> incarnations() {
        return membership.incarnations().stream().map(UUID::toString).toList();
    }

    private void forgetWhoHears() {
        MembersOnly heard = registrations;
        if (heard != null) {
            heard.registrationsLost();
        }
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        registrations = new MembersOnly(listener, this::incarnations);
        super.registrationListener(registrations);
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> asked) {
        Objects.requireNonNull(readers).addresses().find(address, asked);
    }

    private void readWhoHears(String address, Completable<List<RegistrationInfo>> asked) {
        MembersOnly heard = Objects.requireNonNull(registrations);
        heard.reads(address);
        super.getRegistrations(
                address,
                (found, failure) -> asked.complete(failure == null ? heard.of(address, found) : found, failure));
    }

    @Override
    public void addRegistration(String address, RegistrationInfo registration, Completable<Void> added) {
        if (!registration.localOnly()) {
            own.add(new Hearer(address, registration));
        }
        super.addRegistration(address, registration, added);
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo registration, Completable<Void> removed) {
        own.remove(new Hearer(address, registration));
        super.removeRegistration(address, registration, removed);
    }

    /** Whether the tables have all that others need to reach this node; blocks for as long as they are silent. */
    boolean isListed() {
        Set<Hearer> missing = new HashSet<>(own);
        instance.<String, HazelcastRegistrationInfo>getMultiMap(ADDRESSES)
                .entrySet()
                .forEach(entry -> missing.remove(
                        new Hearer(entry.getKey(), entry.getValue().unwrap())));
        return missing.isEmpty() && instance.getMap(PLACES).containsKey(getNodeId());
    }

    /** A member that has ended has left. */
    @Override
    public void leave(Completable<Void> left) {
        super.leave((done, failure) ->
                left.complete(null, failure instanceof HazelcastInstanceNotActiveException ? null : failure));
    }
}
