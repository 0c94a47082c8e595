package io.millrace.feature.iceberg.files;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import java.util.Map;
import java.util.Set;

/**
 * The request for the files that a broker's coordinators assign to a given replica. Its payload is that replica's node
 * ID. Only older brokers send it, which store a file on the brokers in its name. Stateless.
 */
public final class ListDataFilesRequest {
    public static final PeerRequest<Integer, Response> KIND =
            new PeerRequest<>("table-names", WireFormat.SHORT_STRINGS) {};

    private ListDataFilesRequest() {}

    /**
     * The response from one broker's coordinator shards. Immutable.
     *
     * @param shards the shards that responded
     * @param names the file names by table UUID
     */
    public record Response(Set<Integer> shards, Map<String, Set<String>> names) {}
}
