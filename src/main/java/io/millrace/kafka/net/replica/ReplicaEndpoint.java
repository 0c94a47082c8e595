package io.millrace.kafka.net.replica;

import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;

/**
 * The replication port of a broker, as that broker reported it. Valid until the broker restarts.
 *
 * @param token must be presented when connecting
 */
record ReplicaEndpoint(String host, int port, boolean tls, ByteBuffer token) {
    static ReplicaEndpoint of(JsonObject reported) {
        return new ReplicaEndpoint(
                reported.getString(ReplicaServer.HOST),
                reported.getInteger(ReplicaServer.PORT),
                reported.getBoolean(ReplicaServer.TLS, false),
                ByteBuffer.wrap(reported.getBinary(ReplicaServer.TOKEN)));
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
