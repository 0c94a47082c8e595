package io.millrace.kafka.net;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.ListenException;
import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ApiTable;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.WireClient;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class KafkaServerVerticleTest {
    private static final InitProducerIdRequestData REQUEST = new InitProducerIdRequestData().setTransactionalId(null);

    private final int port = FreePorts.next();

    private KafkaEndpoint endpoint(ApiHandler<InitProducerIdRequestData, InitProducerIdResponseData> handler) {
        BrokerConfig config = BrokerConfig.defaults().with("listeners", "PLAINTEXT://127.0.0.1:" + port);
        return KafkaEndpoint.of(
                config,
                Map.of(),
                () -> config,
                ApiTable.builder().add(ApiKeys.INIT_PRODUCER_ID, 0, 4, handler).build(),
                new QuotaMeters(() -> ClientQuotas.NONE, 1_000, SystemClock.INSTANCE),
                TestNetwork.memory(),
                TestNetwork.capacity(),
                ClientRegistry.disabled(SystemClock.INSTANCE),
                SystemClock.INSTANCE);
    }

    @Test
    void instancesShareThePortAndEachConnectionStaysOnItsEventLoop(Vertx vertx) {
        List<Thread> threads = new CopyOnWriteArrayList<>();
        KafkaEndpoint endpoint = endpoint((context, request) -> {
            if (Context.isOnEventLoopThread()) {
                threads.add(Thread.currentThread());
            }
            return Future.succeededFuture(new InitProducerIdResponseData());
        });
        await(vertx.deployVerticle(() -> new KafkaServerVerticle(endpoint), new DeploymentOptions().setInstances(2)));

        try (WireClient first = new WireClient(port);
                WireClient second = new WireClient(port)) {
            for (WireClient client : List.of(first, second, first, second)) {
                client.ask(ApiKeys.INIT_PRODUCER_ID, 4, REQUEST);
            }
        }

        assertThat(Set.copyOf(threads)).hasSize(2);
        assertThat(threads.subList(2, 4)).isEqualTo(threads.subList(0, 2));
    }

    @Test
    void deploymentFailsWithAdviceIfThePortIsInUse(Vertx vertx, VertxTestContext test) throws IOException {
        KafkaEndpoint endpoint = endpoint((context, request) -> Future.failedFuture("no request is expected"));
        try (ServerSocket occupant = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            Future<String> deployed = vertx.deployVerticle(new KafkaServerVerticle(endpoint));
            Await.until("the deployment has ended", deployed::isComplete);

            deployed.onComplete(test.failing(failure -> test.verify(() -> {
                assertThat(failure)
                        .isInstanceOf(ListenException.class)
                        .hasMessageContainingAll("127.0.0.1:" + occupant.getLocalPort(), "listeners=");
                assertThat(vertx.deploymentIDs()).isEmpty();
                test.completeNow();
            })));
        }
    }

    @Test
    void undeployingClosesAConnectionWithAPendingRequest(Vertx vertx) {
        Promise<InitProducerIdResponseData> response = Promise.promise();
        Promise<Context> handled = Promise.promise();
        KafkaEndpoint endpoint = endpoint((context, request) -> {
            handled.complete(vertx.getOrCreateContext());
            return response.future();
        });
        String id = await(vertx.deployVerticle(new KafkaServerVerticle(endpoint)));

        try (WireClient client = new WireClient(port)) {
            client.send(ApiKeys.INIT_PRODUCER_ID, 4, 1, REQUEST);
            Context eventLoop = await(handled.future());
            await(vertx.undeploy(id));

            assertThat(client.isClosedByServer()).isTrue();
            eventLoop.runOnContext(late -> response.complete(new InitProducerIdResponseData()));
        }
        Await.until("the request is released", () -> endpoint.connectionCount() == 0 && endpoint.requestBytes() == 0);
    }
}
