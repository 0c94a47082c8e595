package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.millrace.http.cluster.PartitionsByLeader.RequestedPartition;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.service.AppendCommand;
import io.millrace.partition.service.AppendReply;
import io.millrace.partition.service.ProduceService;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Routes appends to the partition leaders. Thread-safe because it has no state of its own. */
public final class RoutedAppends {
    private static final int RESPONSE_GRACE_MS = 1_000;

    private final ProduceService local;
    private final ClusterView cluster;
    private final PeerCalls peers;
    private final int nodeId;
    private final PeerRequest<AppendRpc, List<Outcome<AppendReply>>> kind;

    /** Creates an instance for HTTP clients. */
    public RoutedAppends(ProduceService local, ClusterView cluster, PeerCalls peers, int nodeId) {
        this(local, cluster, peers, nodeId, AppendRpc.KIND);
    }

    /** Creates an instance for internal writes. */
    public static RoutedAppends forInternalWrites(
            ProduceService local, ClusterView cluster, PeerCalls peers, int nodeId) {
        return new RoutedAppends(local, cluster, peers, nodeId, AppendRpc.INTERNAL_KIND);
    }

    /** Creates an instance for the audit log. */
    public static RoutedAppends forAuditLog(ProduceService local, ClusterView cluster, PeerCalls peers, int nodeId) {
        return new RoutedAppends(local, cluster, peers, nodeId, AppendRpc.AUDIT_KIND);
    }

    private RoutedAppends(
            ProduceService local,
            ClusterView cluster,
            PeerCalls peers,
            int nodeId,
            PeerRequest<AppendRpc, List<Outcome<AppendReply>>> kind) {
        this.kind = kind;
        this.local = local;
        this.cluster = cluster;
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /** Starts serving requests from other brokers. */
    public Future<Void> serve() {
        return peers.serve(
                kind,
                call -> appendHere(call.commands(), call.acks(), call.timeoutMs())
                        .map(Outcome::done));
    }

    /** Appends each command to its partition, non-transactionally. The outcomes are in command order. */
    public Future<List<Outcome<AppendReply>>> append(List<AppendCommand> commands, short acks, int timeoutMs) {
        PartitionsByLeader groups = PartitionsByLeader.of(
                cluster.image(),
                nodeId,
                commands.stream()
                        .map(command -> new RequestedPartition(command.topicId(), command.topic(), command.partition()))
                        .toList());
        if (groups.indexesByNode().keySet().equals(Collections.singleton(nodeId))) {
            return appendHere(commands, acks, timeoutMs);
        }
        return groups.sendToLeaders((node, indexes) ->
                appendOn(node, indexes.stream().map(commands::get).toList(), acks, timeoutMs));
    }

    private Future<List<Outcome<AppendReply>>> appendOn(
            int node, List<AppendCommand> commands, short acks, int timeoutMs) {
        if (node == nodeId) {
            return appendHere(commands, acks, timeoutMs);
        }
        return peers.call(node, kind, new AppendRpc(acks, timeoutMs, commands), timeoutMs + RESPONSE_GRACE_MS)
                .map(outcome -> Outcomes.perItem(outcome, commands.size()));
    }

    private Future<List<Outcome<AppendReply>>> appendHere(List<AppendCommand> commands, short acks, int timeoutMs) {
        return local.append(commands, Optional.empty(), acks, timeoutMs);
    }
}
