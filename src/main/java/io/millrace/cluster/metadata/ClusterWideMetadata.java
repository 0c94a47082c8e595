package io.millrace.cluster.metadata;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Completes a metadata change only after every active broker has applied it, so that a client that created a topic
 * finds it on any broker. The change is already durable by then: an unresponsive broker delays the response by at most
 * {@link #APPLY_TIMEOUT_MS} and never fails it. Thread-safe because it has no mutable state.
 */
public final class ClusterWideMetadata implements MetadataCommands {
    /** Shorter than client request timeouts. A broker that is unresponsive for this long is about to be fenced. */
    static final long APPLY_TIMEOUT_MS = 5_000;

    private static final PeerRequest<Long, Boolean> AWAIT_APPLIED = new PeerRequest<>("metadata-acts-on") {};

    private final int nodeId;
    private final MetadataCommands metadata;
    private final ClusterView cluster;
    private final PeerCalls peers;

    public ClusterWideMetadata(int nodeId, MetadataCommands metadata, ClusterView cluster, PeerCalls peers) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.cluster = cluster;
        this.peers = peers;
    }

    /** Starts serving requests from other brokers that wait for this one to apply their changes. */
    public static Future<Void> serve(PeerCalls peers, ControllerVerticle here) {
        return peers.serve(AWAIT_APPLIED, version -> here.awaitApplied(version).map(Outcome::done));
    }

    @Override
    public <R> Future<Outcome<R>> submit(Command<R> command) {
        AtomicBoolean changed = new AtomicBoolean(); // Runs on the controller's thread, possibly more than once.
        return metadata.submit(state -> {
                    Decision<R> decision = command.decide(state);
                    changed.set(!decision.changes().isEmpty());
                    return decision;
                })
                .compose(outcome -> outcome instanceof Outcome.Done<R> && changed.get()
                        ? awaitAllApplied().map(outcome)
                        : Future.succeededFuture(outcome));
    }

    /** Starting and fenced brokers serve no clients yet, and apply the change before they do. */
    private Future<?> awaitAllApplied() {
        long version = cluster.image().version();
        List<Integer> others = cluster.image().reachableNodeIds().stream()
                .filter(broker -> broker != nodeId)
                .toList();
        return peers.callEach(others, AWAIT_APPLIED, version, APPLY_TIMEOUT_MS);
    }

    @Override
    public Set<Integer> liveBrokers(ClusterState state) {
        return metadata.liveBrokers(state);
    }

    @Override
    public Map<Integer, Integer> supportedLevels(ClusterState state) {
        return metadata.supportedLevels(state);
    }
}
