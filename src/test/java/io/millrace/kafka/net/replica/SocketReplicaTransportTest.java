package io.millrace.kafka.net.replica;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.partition.replication.ReplicaTransport;
import io.millrace.testkit.WireSocket;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

class SocketReplicaTransportTest extends ReplicaTransportContract {
    @Override
    ReplicaTransport transport(int nodeId, ReplicaSocketOptions options) {
        return new SocketReplicaTransport(vertx, clock, allocator, nodeId, options);
    }

    @Test
    void aPeerWithoutTheTokenIsNotServed() throws IOException {
        Queue<ByteBuffer> requests = new ConcurrentLinkedQueue<>();
        serve(0, request -> {
            requests.add(request);
            return echo(request);
        });
        int port = await(vertx.eventBus().<JsonObject>request(ReplicaServer.busAddress(LEADER), new JsonObject()))
                .body()
                .getInteger(ReplicaServer.PORT);

        try (WireSocket stranger = new WireSocket(port)) {
            stranger.sendFrame(new byte[16]);
            stranger.sendFrame(new byte[20]);

            assertThat(stranger.receive()).isEmpty();
        }
        assertThat(requests).isEmpty();
    }
}
