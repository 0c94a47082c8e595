package io.millrace.kafka.net.replica;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.ReplicationTransport;
import io.millrace.common.metrics.Exposition;
import io.millrace.partition.replication.OutgoingMessage;
import io.millrace.partition.replication.ReplicaTransport;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.LogCapture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RoutingReplicaTransportTest extends ReplicaTransportContract {
    /** The ID under which the leader's real port is registered, while the test reports another port for it. */
    private static final int BEHIND_FIREWALL = 9;

    private final AtomicInteger reportedPort = new AtomicInteger();
    private int realPort;
    private Future<Void> lastDelivery = Future.succeededFuture();

    @Override
    ReplicaTransport transport(int nodeId, ReplicaSocketOptions options) {
        return new RoutingReplicaTransport(vertx, clock, allocator, nodeId, ReplicationTransport.AUTO, options);
    }

    private void configure(ReplicationTransport configured) {
        follower = new RoutingReplicaTransport(vertx, clock, allocator, FOLLOWER, configured, options(0));
    }

    /** Starts a leader whose followers are sent to {@link #reportedPort}. Returns its socket transport. */
    private ReplicaTransport serveAt(int port, Function<ByteBuffer, Future<OutgoingMessage>> handler) {
        serve(new EventBusReplicaTransport(vertx, clock, allocator, LEADER, MAX_REPLY_BYTES), handler);
        ReplicaTransport socket =
                serve(new SocketReplicaTransport(vertx, clock, allocator, BEHIND_FIREWALL, options(0)), handler);
        JsonObject endpoint = await(
                        vertx.eventBus().<JsonObject>request(ReplicaServer.busAddress(BEHIND_FIREWALL), null))
                .body();
        realPort = endpoint.getInteger(ReplicaServer.PORT);
        reportedPort.set(port);
        vertx.eventBus()
                .consumer(
                        ReplicaServer.busAddress(LEADER),
                        asked -> asked.reply(endpoint.copy().put(ReplicaServer.PORT, reportedPort.get())));
        return socket;
    }

    /** Returns the transports that the metric shows as in use. */
    private List<String> inUse() {
        Exposition out = new Exposition();
        ((RoutingReplicaTransport) follower).addTo(out);
        return out.families().get(0).samples().stream()
                .filter(sample -> sample.value() == 1)
                .map(sample -> sample.labels().get(3))
                .toList();
    }

    private void assertServedOver(String transport) {
        assertThat(await(ask(new byte[] {1}, TIMEOUT_MS))).isEqualTo(new byte[] {1});
        assertThat(inUse()).containsExactly(transport);
    }

    private void awaitServedOver(String transport) {
        Await.untilAsserted("requests use " + transport, () -> assertServedOver(transport));
    }

    @ParameterizedTest
    @EnumSource(names = {"SOCKET", "EVENTBUS"})
    void aLeaderServesBothTransports(ReplicationTransport configured) {
        configure(configured);
        serve(0, ReplicaTransportContract::echo);

        assertServedOver(configured.configName());
    }

    @Test
    void autoUsesAReachablePort() {
        serve(0, ReplicaTransportContract::echo);

        awaitServedOver("socket");
    }

    @Test
    void autoFallsBackFromARefusedPortWithoutFailingARequest() {
        serveAt(FreePorts.next(), ReplicaTransportContract::echo);

        assertServedOver("eventbus");
    }

    @Test
    void autoFallsBackFromASilentPortWithoutFailingARequest() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            serveAt(silent.getLocalPort(), ReplicaTransportContract::echo);

            assertServedOver("eventbus");
        }
    }

    @Test
    void autoFallsBackWhenAWorkingPortCloses() {
        ReplicaTransport socket = serveAt(0, ReplicaTransportContract::echo);
        reportedPort.set(realPort);
        awaitServedOver("socket");

        on(leading, socket::stop);

        awaitServedOver("eventbus");
    }

    @Test
    void socketNeverFallsBack() {
        configure(ReplicationTransport.SOCKET);
        serveAt(FreePorts.next(), ReplicaTransportContract::echo);

        assertThat(await(ask(new byte[] {1}, TIMEOUT_MS))).asString().contains("cannot connect to broker 1");
        assertThat(inUse()).isEmpty();
    }

    @Test
    void socketLogsAnUnreachablePortOnce() {
        configure(ReplicationTransport.SOCKET);
        serveAt(FreePorts.next(), ReplicaTransportContract::echo);

        try (LogCapture log = new LogCapture(ReplicaRoute.class)) {
            Await.until("the port is reported", () -> {
                await(ask(new byte[] {1}, TIMEOUT_MS));
                return !log.messages().isEmpty();
            });
            await(ask(new byte[] {1}, TIMEOUT_MS));

            assertThat(log.messages()).singleElement().asString().contains(":" + reportedPort, "replication.port");
        }
    }

    @Test
    void autoReturnsToTheSocketWithoutFailingOrReorderingARequest() {
        Queue<Integer> seen = new ConcurrentLinkedQueue<>();
        serveAt(FreePorts.next(), request -> {
            seen.add(request.getInt(request.position()));
            return echo(request);
        });
        delayRequestsOnTheBus();
        AtomicInteger sent = new AtomicInteger();
        AtomicBoolean enough = new AtomicBoolean();
        List<Future<Void>> pipelines = on(
                following,
                () -> Future.succeededFuture(IntStream.range(0, 4)
                        .mapToObj(pipeline -> sendUntil(enough, sent))
                        .toList()));
        Await.until("requests use the event bus", () -> inUse().contains("eventbus"));

        reportedPort.set(realPort);
        skippedNanos.addAndGet(ReplicaRoute.PROBE_INTERVAL_NANOS);
        Await.until("requests use the socket", () -> inUse().contains("socket"));
        enough.set(true);

        await(Future.all(pipelines));
        assertThat(List.copyOf(seen)).hasSize(sent.get()).isSorted();
    }

    /** Makes the event bus slow enough for a request on the socket to overtake. */
    private void delayRequestsOnTheBus() {
        vertx.eventBus().addOutboundInterceptor(delivery -> {
            if (delivery.message().address().equals(EventBusReplicaServer.busAddress(LEADER))) {
                lastDelivery = lastDelivery.compose(previous -> vertx.timer(20)).onSuccess(due -> delivery.next());
            } else {
                delivery.next();
            }
        });
    }

    private Future<Void> sendUntil(AtomicBoolean enough, AtomicInteger sent) {
        return Future.future(done -> sendNext(enough, sent, done));
    }

    private void sendNext(AtomicBoolean enough, AtomicInteger sent, Promise<Void> done) {
        if (enough.get()) {
            done.complete();
            return;
        }
        ByteBuffer request = ByteBuffer.allocate(Integer.BYTES).putInt(0, sent.getAndIncrement());
        follower.request(LEADER, request, TIMEOUT_MS)
                .onComplete(
                        response -> {
                            response.release();
                            sendNext(enough, sent, done);
                        },
                        done::fail);
    }
}
