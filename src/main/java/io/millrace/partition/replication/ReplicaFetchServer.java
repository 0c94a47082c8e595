package io.millrace.partition.replication;

import io.millrace.common.Clock;
import io.millrace.common.metrics.Latency;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.hosting.PartitionVerticles;
import io.millrace.partition.replication.ReplicaMessages.MalformedMessageException;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves replica fetches for the partitions that this broker leads, with one session per follower broker.
 *
 * <p>Thread-safe because all work runs on its own context. Bounded by one session per broker in the cluster.
 */
public final class ReplicaFetchServer {
    private static final Logger log = LoggerFactory.getLogger(ReplicaFetchServer.class);

    private final Vertx vertx;
    private final Clock clock;
    private final HostedPartitions hostedPartitions;
    private final PartitionVerticles verticles;
    private final ReplicaTransport transport;
    private final BlockingPool coldReads;
    private final ReplicationThrottle throttle;
    private final Context context;
    private final Map<Integer, FollowerSession> sessions = new HashMap<>();
    private final Latency latency = new Latency();

    /** Creates a server, which handles no requests until {@link #start}. */
    public ReplicaFetchServer(
            Vertx vertx,
            Context context,
            Clock clock,
            HostedPartitions hostedPartitions,
            PartitionVerticles verticles,
            ReplicaTransport transport,
            BlockingPool coldReads,
            ReplicationThrottle throttle) {
        this.vertx = vertx;
        this.clock = clock;
        this.hostedPartitions = hostedPartitions;
        this.verticles = verticles;
        this.transport = transport;
        this.coldReads = coldReads;
        this.throttle = throttle;
        this.context = context;
    }

    /** Returns the time from the arrival of each fetch until its response was ready. */
    public Latency latency() {
        return latency;
    }

    public Future<Void> start() {
        return onContext(() -> transport.serve(this::handle));
    }

    /** Stops handling requests. */
    public Future<Void> stop() {
        return onContext(() -> {
            sessions.values().forEach(FollowerSession::close);
            sessions.clear();
            return transport.stop();
        });
    }

    /**
     * Closes the session of a broker that left the cluster, and lets leaders stop waiting for it as early as possible.
     */
    public void onBrokerLost(int nodeId) {
        context.runOnContext(ignored -> {
            FollowerSession session = sessions.get(nodeId); // It stays, to recognize late requests.
            if (session != null) {
                log.info("Closing the fetch session of broker {}, which left the cluster", nodeId);
                session.close();
            }
            hostedPartitions.all().forEach(hosted -> hosted.onFollowerLost(nodeId));
        });
    }

    private Future<Void> onContext(Supplier<Future<Void>> action) {
        return Future.future(
                promise -> context.runOnContext(ignored -> action.get().onComplete(promise)));
    }

    private Future<OutgoingMessage> handle(ByteBuffer message) {
        long startNanos = clock.nowNanos();
        try {
            ReplicaFetchRequest request = ReplicaMessages.decodeRequest(message);
            Future<OutgoingMessage> reply = session(request);
            verticles.wakeOwners();
            return reply.onComplete(done -> latency.record(clock.nowNanos() - startNanos));
        } catch (MalformedMessageException unreadable) {
            log.warn("Rejected a replica fetch request: {}", unreadable.getMessage());
            return Future.failedFuture(unreadable);
        }
    }

    private Future<OutgoingMessage> session(ReplicaFetchRequest request) {
        FollowerSession session = sessions.get(request.followerId());
        if (session == null || !session.isNextRequest(request)) {
            if (session == null ? request.sequence() != 0 : !session.isReplacedBy(request)) {
                return Future.succeededFuture(OutgoingMessage.of(ReplicaMessages.unknownSession()));
            }
            if (session != null) {
                session.close();
            }
            log.info("Broker {} started a fetch session", request.followerId());
            session = new FollowerSession(request, vertx, context, hostedPartitions, coldReads, clock, throttle);
            sessions.put(request.followerId(), session);
        }
        return session.handle(request);
    }
}
