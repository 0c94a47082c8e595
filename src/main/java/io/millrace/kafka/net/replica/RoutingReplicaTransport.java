package io.millrace.kafka.net.replica;

import io.millrace.common.Clock;
import io.millrace.common.config.ReplicationTransport;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.partition.replication.OutgoingMessage;
import io.millrace.partition.replication.ReceivedMessage;
import io.millrace.partition.replication.ReplicaTransport;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The replica transport of a broker. It fetches from each leader as {@code replication.transport} says. It always
 * serves its own followers over both transports, so brokers with different settings work together.
 *
 * <p>Requests to one leader are confined to one context, and serving to another. Any thread may read the metrics.
 */
public final class RoutingReplicaTransport implements ReplicaTransport, MetricsSource {
    private final Supplier<ReplicaRoute.Transports> newTransports;
    private final ReplicaRoute.Transports serving;
    /** By leader, because the transports are not thread-safe. */
    private final Map<Integer, ReplicaRoute.Transports> fetching = new ConcurrentHashMap<>();

    private final Map<Integer, ReplicaRoute> routes = new ConcurrentSkipListMap<>();

    /** Creates a broker's transport. No socket is opened until first use. */
    public RoutingReplicaTransport(
            Vertx vertx, Clock clock, int nodeId, ReplicationTransport configured, ReplicaSocketOptions options) {
        this(vertx, clock, PooledByteBufAllocator.DEFAULT, nodeId, configured, options);
    }

    RoutingReplicaTransport(
            Vertx vertx,
            Clock clock,
            ByteBufAllocator allocator,
            int nodeId,
            ReplicationTransport configured,
            ReplicaSocketOptions options) {
        this.newTransports = () -> new ReplicaRoute.Transports(
                vertx,
                clock,
                configured,
                new SocketReplicaTransport(vertx, clock, allocator, nodeId, options),
                new EventBusReplicaTransport(vertx, clock, allocator, nodeId, options.maxReplyBytes()));
        this.serving = newTransports.get();
    }

    @Override
    public Future<ReceivedMessage> request(int leaderId, ByteBuffer request, long timeoutMs) {
        ReplicaRoute route = routes.get(leaderId);
        if (route == null) {
            route = new ReplicaRoute(fetching.computeIfAbsent(leaderId, _ -> newTransports.get()), leaderId);
            routes.put(leaderId, route);
        }
        return route.request(request, timeoutMs);
    }

    @Override
    public void disconnect(int leaderId) {
        ReplicaRoute route = routes.remove(leaderId);
        if (route != null) {
            route.close();
        }
    }

    /** Returns the leaders that run, but whose replication port this broker cannot reach. Any thread. */
    public Set<Integer> blockedPorts() {
        return routes.entrySet().stream()
                .filter(route -> route.getValue().isPortBlocked())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The event bus is served first, so that a follower that finds the port can also fall back. */
    @Override
    public Future<Void> serve(Function<ByteBuffer, Future<OutgoingMessage>> handler) {
        return serving.eventBus()
                .serve(handler)
                .compose(started -> serving.socket().serve(handler));
    }

    @Override
    public Future<Void> stop() {
        return Future.join(serving.socket().stop(), serving.eventBus().stop()).mapEmpty();
    }

    @Override
    public void addTo(Exposition out) {
        out.gauge("millrace_replication_transport", "1 for the transport over which this broker fetches from a leader");
        routes.forEach((leaderId, route) -> route.inUse().ifPresent(inUse -> {
            for (ReplicationTransport kind : List.of(ReplicationTransport.SOCKET, ReplicationTransport.EVENTBUS)) {
                out.sample(kind == inUse ? 1 : 0, "leader", leaderId.toString(), "transport", kind.configName());
            }
        }));
    }
}
