package io.millrace.feature.iceberg.replication;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The requests that list the data files that coordinators reference and that brokers store. Stateless. */
final class FileListRequests {
    /** Two requests in a row fit in the ten seconds that the Helm chart's preStop hook waits for a response. */
    static final long TIMEOUT_MS = 4_000;

    static final PeerRequest<Selection, Referenced> REFERENCED =
            new PeerRequest<>("table-referenced-files", WireFormat.SHORT_STRINGS) {};

    /** Takes table UUIDs, and returns the file sizes by table UUID and file name. */
    static final PeerRequest<Set<String>, Map<String, Map<String, Long>>> STORED =
            new PeerRequest<>("table-stored-files", WireFormat.SHORT_STRINGS) {};

    private FileListRequests() {}

    /** Selects the tables that are assigned to a broker, and those with the given UUIDs. */
    record Selection(int nodeId, Set<String> uuids) {
        static final Selection ALL = new Selection(-1, Set.of());
    }

    /** The selected tables of the coordinator shards that responded. */
    record Referenced(Set<Integer> shards, List<TableFileSet> tables) {}
}
