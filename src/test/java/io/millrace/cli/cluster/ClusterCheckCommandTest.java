package io.millrace.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.http.ProblemCode;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.InProcessCommand;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.Test;

class ClusterCheckCommandTest {
    @Test
    void asksToUpgradeABrokerWithoutTheCheck() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            int port = vertx.createHttpServer()
                    .requestHandler(request -> request.response()
                            .setStatusCode(404)
                            .end("{\"error_code\":" + ProblemCode.NO_SUCH_ROUTE.code() + "}"))
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();

            try (ChildProcess check = InProcessCommand.run("cluster", "check", "--http", "127.0.0.1:" + port)) {
                assertThat(check.awaitExit(Await.PATIENCE)).isEqualTo(1);
                assertThat(check.stderr()).contains("Upgrade it");
            }
        } finally {
            vertx.close().await();
        }
    }
}
