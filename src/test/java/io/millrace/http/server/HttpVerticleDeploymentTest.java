package io.millrace.http.server;

import static io.millrace.testkit.HostedNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.ListenException;
import io.millrace.common.config.BrokerConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.HttpMemory;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.StubRoutes;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class HttpVerticleDeploymentTest {
    private final int port = FreePorts.next();
    private final HttpServerState state = new HttpServerState();
    private HttpClient client;

    @BeforeEach
    void createClient(Vertx vertx) {
        client = vertx.createHttpClient();
    }

    private Future<String> deploy(Vertx vertx) {
        BrokerConfig config = BrokerConfig.defaults().with("http.port", Integer.toString(port));
        return vertx.deployVerticle(new HttpVerticle(config.http(), Optional.empty(), state, new HttpMemory(1 << 20)));
    }

    private void route(Supplier<Future<ApiReply>> handler) {
        state.open(new StubRoutes().get("/things", request -> handler.get()).build(), List::of);
    }

    private Future<HttpClientResponse> get() {
        return client.request(HttpMethod.GET, port, "127.0.0.1", "/things").compose(HttpClientRequest::send);
    }

    @Test
    void routesRunOnAnEventLoop(Vertx vertx, VertxTestContext test) {
        route(() -> {
            test.verify(() -> assertThat(Context.isOnEventLoopThread()).isTrue());
            return Future.succeededFuture(ApiReply.noContent());
        });

        deploy(vertx)
                .compose(id -> get())
                .onComplete(test.succeeding(response -> test.verify(() -> {
                    assertThat(response.statusCode()).isEqualTo(204);
                    test.completeNow();
                })));
    }

    @Test
    void deploymentFailsWithAdviceIfThePortIsInUse(Vertx vertx, VertxTestContext test) throws IOException {
        try (ServerSocket occupant = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            Future<String> deployed = deploy(vertx);
            Await.until("the deployment has ended", deployed::isComplete);

            deployed.onComplete(test.failing(failure -> test.verify(() -> {
                assertThat(failure)
                        .isInstanceOf(ListenException.class)
                        .hasMessageContainingAll("127.0.0.1:" + occupant.getLocalPort(), "http.port=");
                test.completeNow();
            })));
        }
    }

    @Test
    void undeployingClosesAConnectionWithAPendingRequest(Vertx vertx, VertxTestContext test) {
        Promise<Void> handled = Promise.promise();
        route(() -> {
            handled.complete();
            return Promise.<ApiReply>promise().future();
        });
        String id = await(deploy(vertx));
        Future<HttpClientResponse> pending = get();
        await(handled.future());

        await(vertx.undeploy(id));

        pending.onComplete(test.failing(failure -> test.verify(() -> {
            assertThat(failure).isInstanceOf(HttpClosedException.class);
            test.completeNow();
        })));
    }
}
