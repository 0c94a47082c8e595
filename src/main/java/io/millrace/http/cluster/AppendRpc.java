package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.common.Outcome;
import io.millrace.partition.service.AppendCommand;
import io.millrace.partition.service.AppendReply;
import java.util.List;

/** A produce request for partitions led by another broker. Immutable. */
record AppendRpc(short acks, int timeoutMs, List<AppendCommand> commands) {
    /** For HTTP clients. */
    static final PeerRequest<AppendRpc, List<Outcome<AppendReply>>> KIND = kind("http-append");

    /** For internal writes, which are allowed even if the HTTP API is read-only. */
    static final PeerRequest<AppendRpc, List<Outcome<AppendReply>>> INTERNAL_KIND = kind("node-append");

    /** For the audit log, whose topic rejects all other writers. */
    static final PeerRequest<AppendRpc, List<Outcome<AppendReply>>> AUDIT_KIND = kind("audit-append");

    private static PeerRequest<AppendRpc, List<Outcome<AppendReply>>> kind(String name) {
        return new PeerRequest<>(name) {};
    }
}
