package io.millrace.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.HttpConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.HealthCheck;
import io.millrace.http.HttpMemory;
import io.millrace.http.MediaTypes;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.RouteTable;
import io.millrace.http.admin.ClusterOverview;
import io.millrace.http.admin.ClusterStream;
import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.QuotaEntity;
import io.millrace.security.quota.QuotaEntityType;
import io.millrace.security.quota.QuotaKind;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.Http2Probe;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.StubRoutes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What every route gets without asking for it: health, bounds, strictness, safety. */
class HttpVerticleTest {
    private static final int MAX_BODY_BYTES = 2_000;

    private final Vertx vertx = Vertx.vertx();
    /** One for a whole test: Vert.x closes a client that nobody refers to, whatever it is doing. */
    private final HttpClient client = vertx.createHttpClient();

    private final HttpServerState gate = new HttpServerState();
    private final HttpMemory memory = new HttpMemory(10 * MAX_BODY_BYTES);
    private HttpProbe http = HttpProbe.unvalidated("");

    @BeforeEach
    void listen() {
        HttpConfig config = BrokerConfig.defaults()
                .with("http.port", "0")
                .with("http.max.body.bytes", Integer.toString(MAX_BODY_BYTES))
                .http();
        HttpVerticle verticle = new HttpVerticle(config, Optional.empty(), gate, memory);
        vertx.deployVerticle(verticle).await();
        http = HttpProbe.unvalidated("http://127.0.0.1:" + verticle.boundPort());
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private void open() {
        RouteTable routes = new StubRoutes()
                .get("/things/{thing}", request -> named(request), "depth")
                .post("/things", request -> sized(request))
                .delete("/things/{thing}", request -> Future.succeededFuture(ApiReply.noContent()))
                .get("/broken", request -> {
                    throw new IllegalStateException("a bug");
                })
                .build();
        gate.open(routes, () -> List.of(HealthCheck.healthy("disk", "is online")));
    }

    private static Future<ApiReply> named(ApiRequest request) {
        return Future.succeededFuture(ApiReply.json(new JsonObject()
                .put("thing", request.pathParameter("thing"))
                .put("depth", request.queryNumber("depth", 1, 0, 9))));
    }

    private static Future<ApiReply> sized(ApiRequest request) {
        record Thing(String name) {}
        return Future.succeededFuture(ApiReply.ok(request.bodyAs(Thing.class)));
    }

    @Test
    void tellsWhatItWaitsForBeforeItIsReady() {
        gate.close("the logs are read");

        Answer ready = http.get("/ready");
        Answer other = http.get("/things/one");

        assertThat(ready.status()).isEqualTo(503);
        assertThat(ready.json().getJsonArray("reasons").getJsonObject(0).getString("detail"))
                .isEqualTo("the logs are read");
        assertThat(http.get("/health/live").status()).isEqualTo(200);
        assertThat(http.get("/health/in-sync").status()).isEqualTo(503);
        assertThat(http.get("/health/safe-to-stop").status()).isEqualTo(200);
        assertThat(other.errorCode()).isEqualTo(50301);
    }

    @Test
    void anEventSourceOfAStartingBrokerGetsAStreamThatEndsSoThatItReconnects() {
        gate.close("the logs are read");
        String path = "/api/v1/topics/orders/stream";

        Answer stream = http.send("GET", path, "", "", "Accept", "text/event-stream");

        assertThat(stream.status()).isEqualTo(200);
        assertThat(stream.body()).startsWith("event: error").contains("the logs are read");
        assertThat(stream.response().headers().firstValue("X-Accel-Buffering")).contains("no");
        assertThat(http.get(path).status()).isEqualTo(503);
    }

    @Test
    void acceptsItsOwnPageBehindAProxyThatReplacesTheHostHeader() {
        open();
        String origin = "https://broker.example.org";
        String body = "{\"name\":\"x\"}";

        Answer marked = http.send(
                "POST", "/things", "application/json", body, "Origin", origin, "Sec-Fetch-Site", "same-origin");
        Answer unmarked = http.send("POST", "/things", "application/json", body, "Origin", origin);

        assertThat(marked.status()).isLessThan(300);
        assertThat(unmarked.status()).isEqualTo(403);
        assertThat(unmarked.body()).contains("Host header");
    }

    @Test
    void anAllowedPageCanReadThatTheBrokerIsNotReady() {
        String origin = "https://shop.example.org";
        String path = "/api/v1/topics/orders/records";
        listenWith("http.cors.allowed.origins", origin);

        List<Answer> answers = List.of(
                http.send("OPTIONS", path, "", "", "Origin", origin, "Access-Control-Request-Method", "POST"),
                http.send("POST", path, "application/json", "1", "Origin", origin),
                http.send("GET", "/admin/topics", "", "", "Origin", origin));

        assertThat(answers).extracting(Answer::status).containsExactly(204, 503, 503);
        assertThat(answers)
                .extracting(answer -> answer.response()
                        .headers()
                        .firstValue("Access-Control-Allow-Origin")
                        .orElse(""))
                .containsExactly(origin, origin, "");
    }

    @Test
    void isReadyWhileEveryCheckIsGood() {
        open();

        assertThat(http.get("/health/ready").status()).isEqualTo(200);

        gate.open(new StubRoutes().build(), () -> List.of(HealthCheck.unhealthy("disk", "is gone")));

        Answer after = http.get("/health/ready");
        assertThat(after.status()).isEqualTo(503);
        assertThat(after.body()).contains("is gone");
    }

    @Test
    void decodesParametersOfPathAndQuery() {
        open();

        Answer answer = http.get("/things/a%20b?depth=3");

        assertThat(answer.json()).isEqualTo(new JsonObject().put("thing", "a b").put("depth", 3));
    }

    @Test
    void refusesParametersNobodyKnows() {
        open();

        assertThat(http.get("/things/a?deep=3").errorCode()).isEqualTo(40003);
        assertThat(http.get("/things/a?depth=x").errorCode()).isEqualTo(40003);
        assertThat(http.get("/things/a?depth=1&depth=2").errorCode()).isEqualTo(40003);
    }

    @Test
    void saysWhichMethodsThereAre() {
        open();

        Answer answer = http.delete("/things");

        assertThat(answer.errorCode()).isEqualTo(40500);
        assertThat(answer.response().headers().firstValue("Allow")).contains("POST");
        assertThat(http.get("/nowhere").errorCode()).isEqualTo(40400);
    }

    @Test
    void refusesBodiesThatAreNotWhatTheyShouldBe() {
        open();

        assertThat(http.post("/things", "{\"name\":").errorCode()).isEqualTo(40001);
        assertThat(http.post("/things", "[]").errorCode()).isEqualTo(40001);
        assertThat(http.post("/things", "{\"name\":7}").errorCode()).isEqualTo(42200);
        assertThat(http.post("/things", "{}").errorCode()).isEqualTo(42200);
    }

    @Test
    void refusesABodyThatIsTooLargeAndGivesItsMemoryBack() {
        open();

        Answer answer = http.post("/things", "{\"name\":\"" + "x".repeat(MAX_BODY_BYTES) + "\"}");

        assertThat(answer.errorCode()).isEqualTo(41301);
        assertThat(http.post("/things", "{\"name\":\"fits\"}").status()).isEqualTo(200);
        Await.until("the memory is given back", () -> memory.usedBytes() == 0);
    }

    @Test
    void refusesBodiesWhileTheMemoryIsTaken() {
        open();
        memory.tryReserve(10 * MAX_BODY_BYTES);
        assertThat(http.post("/things", "{\"name\":\"small\"}").status()).isLessThan(300);
        assertThat(memory.newReservation().tryGrow(10 * MAX_BODY_BYTES / 8))
                .as("the share of small bodies")
                .isTrue();

        Answer answer = http.post("/things", "{\"name\":\"fits\"}");

        assertThat(answer.errorCode()).isEqualTo(50302);
    }

    @Test
    void letsNoOtherSiteChangeAnything() {
        open();
        String body = "{\"name\":\"x\"}";

        assertThat(http.send("POST", "/things", "text/plain", body, "Accept", "*/*")
                        .errorCode())
                .isEqualTo(41501);
        assertThat(http.send("POST", "/things", "application/json", body, "Origin", "http://evil.example")
                        .errorCode())
                .isEqualTo(40302);
        assertThat(http.send("POST", "/things", "application/json", body, "Sec-Fetch-Site", "cross-site")
                        .errorCode())
                .isEqualTo(40302);
    }

    @Test
    void needsNoMediaTypeWhereBrowsersAskFirst() {
        open();

        assertThat(http.send("DELETE", "/things/a", "", "{}", "Accept", "*/*").status())
                .isEqualTo(204);
        assertThat(http.send("POST", "/things", "", "{\"name\":\"x\"}", "Accept", "*/*")
                        .errorCode())
                .isEqualTo(41501);
    }

    @Test
    void tellsBrowsersToBeCareful() {
        open();

        var headers = http.get("/things/a").response().headers();

        assertThat(headers.firstValue("X-Frame-Options")).contains("DENY");
        assertThat(headers.firstValue("Content-Security-Policy").orElse(""))
                .contains("script-src 'self'")
                .contains("frame-ancestors 'none'")
                .doesNotContain("unsafe");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/nothing", "/things/one?color=red", "/things"})
    void refusesOverHttp2AsOverHttp1(String target) {
        open();
        try (Http2Probe second = new Http2Probe(http.uri().toString())) {
            Http2Probe.Response response =
                    second.send(HttpMethod.GET, target, "").await();

            assertThat(response.version()).isEqualTo(HttpVersion.HTTP_2);
            assertThat(response.status()).isEqualTo(http.get(target).status());
            assertThat(response.body()).isEqualTo(http.get(target).body());
        }
    }

    @Test
    void answersABugWithoutItsDetails() {
        open();

        Answer answer = http.get("/broken");

        assertThat(answer.errorCode()).isEqualTo(50001);
        assertThat(answer.body()).doesNotContain("a bug");
    }

    private String answerTo(String request) throws IOException {
        try (Socket socket = new Socket(http.uri().getHost(), http.uri().getPort())) {
            socket.setSoTimeout(5_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /things/%ZZ HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n",
                "GET /things/a?depth=%1 HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n",
                "GET /things/a HTTP/1.1\r\nConnection: close\r\n\r\n",
                "GET /health/ready HTTP/1.1\r\nConnection: close\r\n\r\n",
                "GET * HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
            })
    void takesATargetThatNobodyCanReadForTheClientsFault(String request) throws IOException {
        open();

        String answer = answerTo(request);

        assertThat(answer).startsWith("HTTP/1.1 400 ").contains("application/problem+json", "\"error_code\":40000");
    }

    @Test
    void refusesABodyInACodingItDoesNotRead() {
        open();

        Answer answer =
                http.send("POST", "/things", "application/json", "{\"name\":\"a\"}", "Content-Encoding", "gzip");

        assertThat(answer.errorCode()).isEqualTo(41501);
        assertThat(answer.body()).contains("gzip");
    }

    /** Most clients read nothing before they have sent everything. */
    @Test
    @Timeout(value = 30, threadMode = ThreadMode.SEPARATE_THREAD)
    void takesTheRestOfARequestThatWasAnsweredWhileItWasPaused() throws IOException {
        RouteTable routes = new StubRoutes()
                .with(table -> table
                        .post("/lines", RequiredPermissions.NONE, "Stub")
                        .consumes(MediaTypes.NDJSON)
                        .accepts(Object.class)
                        .returns(Void.class)
                        .stream(context -> {
                    context.request().pause();
                    context.response().setStatusCode(404).end("no such topic");
                }))
                .build();
        gate.open(routes, List::of);
        byte[] moreThanSocketsHold = new byte[32 << 20];

        try (Socket socket = new Socket(http.uri().getHost(), http.uri().getPort())) {
            String head =
                    "POST /lines HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-ndjson\r\nContent-Length: "
                            + moreThanSocketsHold.length + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(moreThanSocketsHold);

            assertThat(new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
                    .isEqualTo("HTTP/1.1 404");
        }
    }

    @Test
    void countsAnswersThatAClientDoesNotTake() throws IOException {
        int sizeBytes = 64 << 20; // More than the system's buffers of a connection take.
        gate.open(
                new StubRoutes()
                        .get(
                                "/large",
                                request -> Future.succeededFuture(
                                        ApiReply.of(200, "text/plain", Buffer.buffer(new byte[sizeBytes]))))
                        .build(),
                List::of);

        try (Socket client =
                new Socket(InetAddress.getLoopbackAddress(), http.uri().getPort())) {
            client.getOutputStream()
                    .write("GET /large HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            Await.until("the answer counts", () -> memory.usedBytes() == sizeBytes);
            assertThat(memory.tryReserve(1)).isFalse();
        }

        Await.until("the client is gone", () -> memory.usedBytes() == 0);
    }

    @Test
    void tellsAClientBeyondItsQuotaWhenToComeAgain() {
        ClientQuotas quotas = ClientQuotas.NONE.with(
                new QuotaEntity(Map.of(QuotaEntityType.USER, Optional.empty())),
                Map.of(QuotaKind.PRODUCED_BYTES, 10.0));
        gate.enableQuotas(new QuotaMeters(() -> quotas, 1_000, SystemClock.INSTANCE));
        gate.open(
                new StubRoutes()
                        .post("/topics/{topic}", request -> Future.succeededFuture(ApiReply.json(new JsonObject())))
                        .get("/topics/{topic}", request -> Future.succeededFuture(ApiReply.json(new JsonObject())))
                        .build(),
                List::of);

        String body = "{\"a\":\"" + "x".repeat(1_000) + "\"}";
        Answer first = http.post("/topics/t", body);
        Await.until("the first counts", () -> http.post("/topics/t", "{}").status() == 429);
        Answer second = http.post("/topics/t", body);

        assertThat(first.status()).isEqualTo(200);
        assertThat(second.errorCode()).isEqualTo(42902);
        assertThat(second.body()).contains("producer_byte_rate", "10 bytes per second");
        assertThat(Integer.parseInt(
                        second.response().headers().firstValue("Retry-After").orElseThrow()))
                .isBetween(90, 102);
        assertThat(http.get("/topics/t").status()).isEqualTo(200);
    }

    @Test
    void countsAStreamThatHasItsEndForItself() {
        ClientQuotas quotas = ClientQuotas.NONE.with(
                new QuotaEntity(Map.of(QuotaEntityType.USER, Optional.empty())), Map.of(QuotaKind.FETCHED_BYTES, 10.0));
        gate.enableQuotas(new QuotaMeters(() -> quotas, 1_000, SystemClock.INSTANCE));
        gate.open(
                new StubRoutes()
                        .stream("/topics/{topic}/stream", context -> {
                                    context.response().endHandler(end -> {});
                                    context.response().end("x".repeat(1_000)).onFailure(failure -> {
                                        throw new AssertionError(failure);
                                    });
                                })
                                .build(),
                List::of);

        assertThat(http.get("/topics/t/stream").status()).isEqualTo(200);
        Await.until("the stream counts", () -> http.get("/topics/t/stream").status() == 429);
    }

    @Test
    void tellsMonitorsThatAskForTheHeadOnly() {
        open();

        assertThat(http.send("HEAD", "/ready", "", "", "Accept", "*/*").status())
                .isEqualTo(200);
    }

    @Test
    void saysWhichMethodsAStreamHas() {
        gate.open(
                new StubRoutes()
                        .stream(
                                        "/things/{thing}/stream",
                                        context -> context.response().end())
                                .build(),
                () -> List.of());

        assertThat(http.post("/things/a/stream", "{}").errorCode()).isEqualTo(40500);
    }

    private void listenWith(String... settings) {
        BrokerConfig config = BrokerConfig.defaults().with("http.port", Integer.toString(FreePorts.next()));
        for (int index = 0; index < settings.length; index += 2) {
            config = config.with(settings[index], settings[index + 1]);
        }
        HttpVerticle verticle = new HttpVerticle(config.http(), Optional.empty(), gate, memory);
        vertx.deployVerticle(verticle).await();
        http = HttpProbe.unvalidated("http://127.0.0.1:" + verticle.boundPort());
    }

    /** The status line's number; the client of the JDK does not let anybody choose the Host header. */
    private int statusFor(String host) {
        URI base = http.uri();
        return client.request(new RequestOptions()
                        .setServer(SocketAddress.inetSocketAddress(base.getPort(), base.getHost()))
                        .setHost(host)
                        .setPort(80)
                        .setURI("/things/a"))
                .compose(HttpClientRequest::send)
                .map(HttpClientResponse::statusCode)
                .await();
    }

    @Test
    void answersOnLoopbackOnlyWhoMeansThisMachine() {
        listenWith("http.allowed.hosts", "console.example");
        open();

        assertThat(statusFor("localhost")).isEqualTo(200);
        assertThat(statusFor("127.0.0.1")).isEqualTo(200);
        assertThat(statusFor("Console.Example")).isEqualTo(200);
        assertThat(statusFor("rebound.example")).isEqualTo(421);
        assertThat(statusFor("localhost.example")).isEqualTo(421);
    }

    @Test
    void servesOnlyHealthChecksOverHttp10WithoutAHost() throws IOException {
        assertThat(answerTo("GET /health/ready HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.0 503 ");
        open();

        for (String request : List.of("GET /health/ready", "HEAD /health/live", "GET /ready", "GET /healthy")) {
            assertThat(answerTo(request + " HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.0 200 ");
        }
        for (String request : List.of("GET /things/a", "GET /health/../things/a")) {
            assertThat(answerTo(request + " HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.0 400 ");
        }
    }

    @Test
    void answersToAnyNameWhereOtherMachinesMayAsk() {
        listenWith("http.host", "0.0.0.0");
        open();

        assertThat(statusFor("broker.example")).isEqualTo(200);
    }

    @Test
    void refusesEveryChangeOfAReadOnlyNodeButNotItsPlan() {
        listenWith("http.read.only", "true");
        gate.open(
                new StubRoutes()
                        .post("/things", request -> Future.succeededFuture(ApiReply.noContent()), "dry_run")
                        .build(),
                () -> List.of());

        assertThat(http.post("/things", "{}").errorCode()).isEqualTo(40301);
        assertThat(http.post("/things?dry_run=true", "{}").status()).isEqualTo(204);
    }

    @Test
    void movesNoGroupForPagesOfOtherSites() {
        RouteTable routes = new StubRoutes()
                        .with(table -> table.get("/polled", RequiredPermissions.NONE, "Stub")
                                .operationId("poll")
                                .handle(Void.class, request -> Future.succeededFuture()))
                        .stream("/live", context -> context.response().end("open"), "group")
                        .build();
        gate.open(routes, () -> List.of());

        for (String path : List.of("/polled", "/live?group=g")) {
            assertThat(http.send("GET", path, "", "", "Sec-Fetch-Site", "cross-site")
                            .status())
                    .isEqualTo(403);
            assertThat(http.get(path).status()).isLessThan(300);
        }
        assertThat(http.send("GET", "/live", "", "", "Sec-Fetch-Site", "cross-site")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void endsTheStateOfTheClusterWhenTheNodeStops() throws IOException {
        RouteTable.Builder routes = RouteTable.builder();
        var overview = new ClusterOverview(
                "id",
                1,
                1,
                new ClusterOverview.Quorum(true, List.of(1), List.of(), null),
                1,
                new ClusterOverview.Counts(0, 0, 0L, 0L, 0),
                List.of());
        var counters = new ClusterStream.BrokerCounters(1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        new ClusterStream(
                        vertx,
                        () -> new ClusterStream.ClusterState(overview, false, 0, List.of(), counters),
                        gate::isOpen)
                .addTo(routes);
        gate.open(routes.build(), () -> List.of());

        try (InputStream events =
                URI.create(http.uri() + "/admin/stream").toURL().openStream()) {
            assertThat(events.read()).isEqualTo('e');
            gate.close("the node stops");

            assertThat(events.readAllBytes()).isNotEmpty();
        }
    }

    @Test
    void opensNoWebSocketForPagesOfOtherSites() {
        gate.open(
                new StubRoutes()
                        .stream("/live", context -> context.response().end("open"))
                                .build(),
                () -> List.of());

        assertThat(http.send("GET", "/live", "", "", "Origin", "http://evil.example")
                        .status())
                .isEqualTo(200);
        assertThat(webSocketStatus("http://evil.example")).isEqualTo(403);
        assertThat(webSocketStatus("http://127.0.0.1:" + http.uri().getPort())).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:80, http://localhost:80, false",
        "localhost:80, http://localhost, false",
        "localhost, http://localhost:80, false",
        "localhost:443, https://localhost:443, false",
        "localhost:443, https://localhost, false",
        "[::1]:80, http://[::1]:80, false",
        "localhost:80, http://localhost:8080, true",
        "localhost:8080, http://localhost:80, true",
        "localhost, http://localhost:443, true",
        "localhost, null, true"
    })
    void aDefaultPortDoesNotMakeAnotherOrigin(String host, String origin, boolean isRejected) {
        open();

        int status = client.request(
                        HttpMethod.POST, http.uri().getPort(), http.uri().getHost(), "/things")
                .compose(request -> request.putHeader("Host", host)
                        .putHeader("Origin", origin)
                        .putHeader("Content-Type", "application/json")
                        .send("{\"name\":\"x\"}"))
                .map(HttpClientResponse::statusCode)
                .await();

        assertThat(status).isIn(isRejected ? List.of(403) : List.of(200, 201));
    }

    private int webSocketStatus(String origin) {
        URI base = http.uri();
        return client.request(HttpMethod.GET, base.getPort(), base.getHost(), "/live")
                .compose(request -> request.putHeader("Origin", origin)
                        .putHeader("Upgrade", "websocket")
                        .send())
                .map(HttpClientResponse::statusCode)
                .await();
    }
}
