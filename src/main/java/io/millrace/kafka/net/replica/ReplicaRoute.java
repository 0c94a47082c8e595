package io.millrace.kafka.net.replica;

import static io.millrace.common.config.ReplicationTransport.AUTO;
import static io.millrace.common.config.ReplicationTransport.EVENTBUS;
import static io.millrace.common.config.ReplicationTransport.SOCKET;

import io.millrace.common.Clock;
import io.millrace.common.config.ReplicationTransport;
import io.millrace.kafka.net.replica.SocketReplicaTransport.UnreachablePortException;
import io.millrace.partition.replication.ReceivedMessage;
import io.millrace.partition.replication.ReplicaTransport;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the transport for the requests to one leader. With {@code auto}, a probe of the replication port decides:
 *
 * <pre>
 *   undecided ──the port answers──────────────────────► socket ──a request fails──► undecided
 *       │                                                  ▲
 *       └──refused, or silent for 500 ms──► event bus ─────┘ a later probe is answered
 * </pre>
 *
 * <p>Requests are held while the route is undecided, and after a change until those on the previous transport have
 * completed. No request overtakes another, so the fetch session survives the change. A leader that does not respond on
 * the event bus either is down, which is no reason to fall back.
 *
 * <p>Confined to the fetching context, except for {@link #inUse} and {@link #isPortBlocked}. Bounded by the requests of one fetcher.
 */
final class ReplicaRoute {
    static final long PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Logger log = LoggerFactory.getLogger(ReplicaRoute.class);

    /** How long requests wait for a probe. A firewall that drops packets fails it only after the connect timeout. */
    private static final long PROBE_WAIT_MS = 500;

    private final Transports transports;
    private final int leaderId;
    private final Deque<HeldRequest> held = new ArrayDeque<>();

    /** The transport for the next request; {@code AUTO} while undecided. */
    private ReplicationTransport chosen;

    /** The transport of the requests in flight. */
    private ReplicationTransport current = AUTO;

    private int inFlight;
    private boolean probing;
    private long nextProbeNanos;
    private boolean closed;

    /** The last failed probe, until a response over the event bus shows that the leader itself is up. */
    private @Nullable FailedProbe unconfirmed;

    private volatile boolean unreachableLogged;
    private volatile long lastPortFailureNanos;
    private volatile @Nullable ReplicationTransport inUse;

    /** What all routes of a broker share. */
    record Transports(
            Vertx vertx,
            Clock clock,
            ReplicationTransport configured,
            SocketReplicaTransport socket,
            ReplicaTransport eventBus) {}

    private record HeldRequest(ByteBuffer request, long timeoutMs, Promise<ReceivedMessage> promise) {}

    private record FailedProbe(ReplicaEndpoint endpoint, Throwable cause) {}

    ReplicaRoute(Transports transports, int leaderId) {
        this.transports = transports;
        this.leaderId = leaderId;
        this.chosen = transports.configured();
    }

    /** Returns the transport that carried the last response; empty if the last request failed. Any thread. */
    Optional<ReplicationTransport> inUse() {
        return Optional.ofNullable(inUse);
    }

    /** Returns whether the leader runs, but recent attempts to reach its replication port have failed. Any thread. */
    boolean isPortBlocked() {
        return unreachableLogged && transports.clock().nowNanos() - lastPortFailureNanos < 2 * PROBE_INTERVAL_NANOS;
    }

    Future<ReceivedMessage> request(ByteBuffer request, long timeoutMs) {
        Promise<ReceivedMessage> promise = Promise.promise();
        held.add(new HeldRequest(request, timeoutMs, promise));
        advance();
        return promise.future();
    }

    /** Sends the held requests that may be sent, and starts a probe if one is due. */
    private void advance() {
        while (!held.isEmpty() && chosen != AUTO && (chosen == current || inFlight == 0)) {
            send(held.remove());
        }
        if (!closed && !probing && isProbeDue()) {
            probe();
        }
    }

    private boolean isProbeDue() {
        if (chosen == EVENTBUS && transports.configured() == AUTO) {
            return transports.clock().nowNanos() - nextProbeNanos >= 0;
        }
        return chosen == AUTO && !held.isEmpty();
    }

    private void send(HeldRequest next) {
        ReplicationTransport via = chosen;
        current = via;
        inFlight++;
        ReplicaTransport transport = via == SOCKET ? transports.socket() : transports.eventBus();
        transport.request(leaderId, next.request(), next.timeoutMs()).onComplete(response -> {
            inFlight--;
            if (response.succeeded()) {
                onResponse(via);
            } else {
                onFailure(via, response.cause());
            }
            next.promise().handle(response);
            advance();
        });
    }

    private void onResponse(ReplicationTransport via) {
        inUse = via;
        if (via == SOCKET && unreachableLogged) {
            unreachableLogged = false;
            log.info("The replication port of broker {} is reachable again. Fetching over the socket", leaderId);
        } else if (via == EVENTBUS && !unreachableLogged && unconfirmed != null) {
            unreachableLogged = true;
            log.warn(
                    "Cannot reach the replication port of broker {} at {} ({}). Fetching over the event bus, which"
                            + " uses more CPU, until the port is reachable. Set replication.port on that broker to a"
                            + " fixed port and open it to the other brokers, or set replication.transport=eventbus",
                    leaderId,
                    unconfirmed.endpoint(),
                    unconfirmed.cause().getMessage());
        }
        unconfirmed = null;
    }

    private void onFailure(ReplicationTransport via, Throwable cause) {
        inUse = null;
        unconfirmed = null;
        if (via == SOCKET) {
            chosen = transports.configured();
        }
        if (cause instanceof UnreachablePortException) {
            lastPortFailureNanos = transports.clock().nowNanos();
        }
        if (transports.configured() == SOCKET
                && !unreachableLogged
                && cause instanceof UnreachablePortException unreachable) {
            unreachableLogged = true;
            log.warn(
                    "Cannot reach the replication port of broker {} at {} ({}). This broker cannot replicate from it"
                            + " until the port is reachable. Set replication.port on that broker to a fixed port and"
                            + " open it to the other brokers, or set replication.transport=auto",
                    leaderId,
                    unreachable.address(),
                    unreachable.getMessage());
        }
    }

    // ---- probing

    private void probe() {
        probing = true;
        transports.socket().lookUp(leaderId).onComplete(this::probe, failure -> {
            endProbe();
            if (chosen == AUTO) {
                failHeld(failure);
            }
        });
    }

    private void probe(ReplicaEndpoint endpoint) {
        if (closed) {
            return;
        }
        long timerId = transports.vertx().setTimer(PROBE_WAIT_MS, late -> choose(EVENTBUS));
        transports.socket().probe(leaderId, endpoint).onComplete(answered -> {
            transports.vertx().cancelTimer(timerId);
            endProbe();
            unconfirmed = answered.failed() ? new FailedProbe(endpoint, answered.cause()) : null;
            if (answered.failed()) {
                lastPortFailureNanos = transports.clock().nowNanos();
            }
            choose(answered.succeeded() ? SOCKET : EVENTBUS);
        });
    }

    private void endProbe() {
        probing = false;
        nextProbeNanos = transports.clock().nowNanos() + PROBE_INTERVAL_NANOS;
    }

    private void choose(ReplicationTransport transport) {
        chosen = transport;
        advance();
    }

    private void failHeld(Throwable cause) {
        List<HeldRequest> failed = List.copyOf(held);
        held.clear();
        failed.forEach(request -> request.promise().fail(cause));
    }

    /** Fails all requests and closes both links. The route takes no further requests. */
    void close() {
        closed = true;
        failHeld(new IOException("broker " + leaderId + " left the cluster"));
        transports.socket().disconnect(leaderId);
        transports.eventBus().disconnect(leaderId);
    }
}
