package io.millrace.kafka.net.replica;

import io.millrace.common.Clock;
import io.millrace.common.Invariants;
import io.millrace.partition.replication.OutgoingMessage;
import io.millrace.partition.replication.ReceivedMessage;
import io.millrace.partition.replication.ReplicaTransport;
import io.netty.buffer.ByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Replicates over the Vert.x event bus. It needs no port of its own and has the event bus's TLS and authentication,
 * but it copies records through the heap.
 *
 * <p>The event bus has one connection per peer and no backpressure, so a metadata message waits behind everything that
 * was sent before it. Followers therefore pull responses in chunks. With the four requests that a fetcher has in
 * flight, at most 544 KB of records are ahead of any other message, however large the batches are.
 *
 * <p>Requests are confined to one context, and serving to another.
 */
final class EventBusReplicaTransport implements ReplicaTransport {
    private final Vertx vertx;
    private final EventBusLink.Settings settings;
    private final Map<Integer, EventBusLink> links = new HashMap<>();

    /** Starts at the time, so that a restarted broker does not reuse the IDs of its previous process. */
    private long nextLinkId;

    private Optional<EventBusReplicaServer> server = Optional.empty();

    EventBusReplicaTransport(Vertx vertx, Clock clock, ByteBufAllocator allocator, int nodeId, int maxReplyBytes) {
        this.vertx = vertx;
        this.settings = new EventBusLink.Settings(vertx.eventBus(), clock, allocator, nodeId, maxReplyBytes);
        this.nextLinkId = clock.nowNanos();
    }

    @Override
    public Future<ReceivedMessage> request(int leaderId, ByteBuffer request, long timeoutMs) {
        EventBusLink link = links.get(leaderId);
        if (link == null || !link.isUsable()) {
            link = new EventBusLink(settings, leaderId, nextLinkId++);
            links.put(leaderId, link);
        }
        return link.request(request, timeoutMs);
    }

    @Override
    public void disconnect(int leaderId) {
        EventBusLink link = links.remove(leaderId);
        if (link != null) {
            link.close(new IOException("broker " + leaderId + " left the cluster"));
        }
    }

    @Override
    public Future<Void> serve(Function<ByteBuffer, Future<OutgoingMessage>> handler) {
        Invariants.check(server.isEmpty(), "broker %d is already serving replica fetch requests", settings.nodeId());
        EventBusReplicaServer opening = new EventBusReplicaServer(vertx, settings.clock(), settings.nodeId(), handler);
        server = Optional.of(opening);
        return opening.open();
    }

    @Override
    public Future<Void> stop() {
        Future<Void> closed = server.map(EventBusReplicaServer::close).orElseGet(Future::succeededFuture);
        server = Optional.empty();
        return closed;
    }
}
