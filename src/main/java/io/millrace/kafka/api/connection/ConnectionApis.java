package io.millrace.kafka.api.connection;

import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.metadata.ClusterView;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the connection-level APIs. */
public final class ConnectionApis {
    private ConnectionApis() {}

    public static void addTo(ApiTable.Builder apis, ClusterView cluster, int nodeId) {
        apis.addDescribing(ApiKeys.API_VERSIONS, 0, 5, table -> new ApiVersionsHandler(table, cluster, nodeId))
                .add(ApiKeys.SASL_HANDSHAKE, 0, 1, RequiredPermission.none(), new SaslHandshakeHandler())
                .add(ApiKeys.SASL_AUTHENTICATE, 0, 2, RequiredPermission.none(), new SaslAuthenticateHandler());
    }
}
