package io.millrace.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.common.ChangeOutcomes;
import io.millrace.http.admin.ClusterOverview;
import io.millrace.http.json.ApiJson;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BrokerHttpClientTest {
    private static final String JSON = "application/json";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final CapturedConsole console = new CapturedConsole("");
    private final List<HttpExchange> held = new CopyOnWriteArrayList<>();
    private final BrokerHttpClient client = client(WaitPolicy.READ_ONLY);

    BrokerHttpClientTest() throws IOException {
        server.createContext("/", held::add);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void theTextOfAResponseDecidesNothing() throws Exception {
        String body = "{\"detail\":\"This port speaks HTTPS.\"}";
        server.createContext("/schema", exchange -> respond(exchange, 200, JSON, body));
        server.createContext("/invalid", exchange -> respond(exchange, 400, JSON, body));

        assertThat(client.get("/schema").encode()).isEqualTo(body);
        assertThat(client.send("GET", "/invalid", "").status()).isEqualTo(400);
    }

    @Test
    void tellsAnAuthenticatedUserThatAMissingTopicOrGroupMayBeHidden() {
        for (int code : List.of(40401, 40404, 40405)) {
            String body = "{\"error_code\":" + code + ",\"detail\":\"It does not exist.\"}";
            server.createContext("/" + code, exchange -> respond(exchange, 404, JSON, body));
        }
        BrokerHttpClient ann = new BrokerHttpClient(
                "127.0.0.1:" + server.getAddress().getPort(),
                Map.of("basic.auth.user.info", "ann:password"),
                new OutageWarnings(Optional.empty()),
                WaitPolicy.READ_ONLY);

        assertThatThrownBy(() -> ann.get("/40401")).hasMessageContainingAll("does not exist.", "acl explain");
        assertThatThrownBy(() -> ann.get("/40404")).hasMessageContainingAll("does not exist.", "acl explain");
        assertThatThrownBy(() -> ann.get("/40405")).hasMessageEndingWith("It does not exist.");
        assertThatThrownBy(() -> client.get("/40404")).hasMessageEndingWith("It does not exist.");
    }

    @Test
    void keepsThePathPrefixOfAProxy() throws Exception {
        server.createContext("/millrace/subjects", exchange -> respond(exchange, 200, JSON, "[]"));
        String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/millrace/";

        assertThat(BrokerHttpClient.anonymous(address)
                        .send("GET", "/subjects", "")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void namesTheStatusOfAProxyWhoseBrokersAreDown() {
        server.createContext("/subjects", exchange -> respond(exchange, 503, "text/html", "<h1>No server</h1>"));

        assertThatThrownBy(() -> client.get("/subjects")).hasMessageContainingAll("status 503", "proxy");
    }

    @Test
    void aTimeoutOutlastsTheRestartOfItsBroker() throws Exception {
        int port = FreePorts.next();
        BrokerHttpClient waiting = new BrokerHttpClient(
                "127.0.0.1:" + port,
                Map.of(),
                new OutageWarnings(Optional.of(console.console())),
                new WaitPolicy(Optional.of(Await.PATIENCE), true));
        FutureTask<Integer> change =
                new FutureTask<>(() -> waiting.send("POST", "/things", "{}").status());
        new Thread(change).start();
        Await.until("the command reports its wait", () -> console.err().contains("Waiting for the broker"));
        AtomicInteger requests = new AtomicInteger();
        HttpServer restarted = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        restarted.createContext("/things", exchange -> {
            boolean starting = requests.incrementAndGet() == 1;
            exchange.getResponseHeaders().add("Retry-After", "1");
            respond(exchange, starting ? 503 : 200, JSON, starting ? "{\"error_code\":50301}" : "{}");
        });

        restarted.start();

        try {
            assertThat(change.get()).isEqualTo(200);
            assertThat(requests).hasValue(2);
        } finally {
            restarted.stop(0);
        }
    }

    @Test
    void recognizesATlsPortByTheStatusAndTypeOfItsResponse() {
        server.createContext("/schema", exchange -> respond(exchange, 400, "text/plain", "any text"));

        assertThatThrownBy(() -> client.get("/schema")).hasMessageContaining("--http https://127.0.0.1:");
    }

    @Test
    void aReadGivesUpWhenTheBrokerReportsALostQuorum() {
        server.createContext(WatchedExchange.CHECK_PATH, exchange -> respond(exchange, 200, JSON, cluster(false)));

        assertThatThrownBy(() -> client.get("/schema"))
                .hasMessageContainingAll("No quorum", "brokers 2, 3")
                .hasMessageNotContaining("--http");
    }

    @Test
    void aCommandThatChangesSomethingWaitsForTheQuorumAndSaysWhy() throws Exception {
        AtomicInteger checks = new AtomicInteger();
        server.createContext(WatchedExchange.CHECK_PATH, exchange -> {
            respond(exchange, 200, JSON, cluster(false));
            if (checks.incrementAndGet() >= 2 && !held.isEmpty()) {
                respond(held.remove(0), 200, JSON, "{\"id\":7}");
            }
        });

        assertThat(client(WaitPolicy.READ_ONLY.forChanges()).get("/plan").getInteger("id"))
                .isEqualTo(7);
        assertThat(console.err()).contains("No quorum", "brokers 2, 3");
    }

    @Test
    void aTimeoutRepeatsAChangeOnlyWhileItIsKnownNotToBeApplied() throws Exception {
        Queue<String> outcomes =
                new ConcurrentLinkedQueue<>(List.of(ChangeOutcomes.NOT_APPLIED, ChangeOutcomes.UNKNOWN, "unused"));
        server.createContext(WatchedExchange.CHECK_PATH, exchange -> respond(exchange, 200, JSON, cluster(false)));
        server.createContext(
                "/schema", exchange -> respond(exchange, 503, JSON, "{\"detail\":\"" + outcomes.remove() + "\"}"));

        BrokerHttpClient.Response response =
                client(new WaitPolicy(Optional.of(Await.PATIENCE), true)).send("DELETE", "/schema", "");

        assertThat(response.errorMessage()).isEqualTo(ChangeOutcomes.UNKNOWN);
    }

    @Test
    void theTimeoutOfTheUserReplacesThatOfTheCommand() {
        BrokerHttpClient impatient = client(new WaitPolicy(Optional.of(Duration.ofMillis(200)), true))
                .withTimeout(Duration.ofDays(1));

        assertThatThrownBy(() -> impatient.get("/schema")).hasMessageContaining("timed out");
    }

    @Test
    void waitsForASlowBrokerThatHasAQuorum() throws Exception {
        AtomicInteger checks = new AtomicInteger();
        server.createContext(WatchedExchange.CHECK_PATH, exchange -> {
            respond(exchange, 200, JSON, cluster(true));
            if (checks.incrementAndGet() >= 2 && !held.isEmpty()) {
                respond(held.remove(0), 200, JSON, "{\"id\":7}");
            }
        });

        assertThat(client.get("/schema").getInteger("id")).isEqualTo(7);
    }

    @Test
    void waitsForABodyThatKeepsArriving() throws Exception {
        server.createContext("/slow", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                for (byte each : ("{\"id\":7" + " ".repeat(40) + "}").getBytes(UTF_8)) {
                    exchange.getResponseBody().write(each);
                    exchange.getResponseBody().flush();
                    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                }
            }
        });

        assertThat(client.withTimeout(Duration.ofSeconds(4)).get("/slow").getInteger("id"))
                .isEqualTo(7);
    }

    @Test
    void doesNotBlameTheAddressForAFrozenBroker() {
        assertThatThrownBy(() -> client.withTimeout(Duration.ofMillis(200)).get("/schema"))
                .hasMessageContaining("timed out")
                .hasMessageNotContaining("--http");
    }

    private BrokerHttpClient client(WaitPolicy policy) {
        return new BrokerHttpClient(
                        "127.0.0.1:" + server.getAddress().getPort(),
                        Map.of(),
                        new OutageWarnings(Optional.of(console.console())),
                        policy)
                .withTimeout(Await.PATIENCE);
    }

    private static String cluster(boolean hasQuorum) {
        var quorum = new ClusterOverview.Quorum(hasQuorum, List.of(1), hasQuorum ? List.of() : List.of(2, 3), null);
        return ApiJson.text(
                new ClusterOverview("id", 1, 1, quorum, 1, new ClusterOverview.Counts(0, 0, 0L, 0L, 0), List.of()));
    }

    private static void respond(HttpExchange exchange, int status, String type, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("Content-Type", type);
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
