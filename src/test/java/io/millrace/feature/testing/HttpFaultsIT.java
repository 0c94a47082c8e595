package io.millrace.feature.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.Http2Probe;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.StreamResetException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java's HttpClient meets injected faults in the application API. */
@Tag("slow")
class HttpFaultsIT {
    private static final String ORDERS = "/api/v1/topics/orders";

    private static FatJarNode node;
    private static TestingProbe api;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        node = new FatJarNode(
                home, Map.of("offsets.topic.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "1"));
        node.setDev(true);
        node.start();
        api = new TestingProbe(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void reset() {
        api.post("/reset", "{'topics':{'orders':1,'other':1}}");
    }

    private static HttpRequest post(String path, String body) {
        return HttpRequest.newBuilder(URI.create(node.http() + path))
                .header("Idempotency-Key", "key-" + body)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    @Test
    void errorRejectsOnlyTheSelectedRequests() {
        api.inject("{'action':'disconnect','topic':'orders','client_id':'of-kafka'}");
        String fault = api.inject("{'action':'error','api':'http-produce','error':'503','topic':'orders','times':2}");

        List<Integer> statuses = Stream.of("other", "orders", "orders", "orders")
                .map(topic -> api.http
                        .send(
                                "POST",
                                "/api/v1/topics/" + topic + "/records",
                                "text/plain",
                                "one",
                                "X-Client-Id",
                                "of-kafka")
                        .status())
                .toList();

        assertThat(statuses).containsExactly(200, 503, 503, 200);
        assertThat(api.hits(fault)).isEqualTo(2);
        assertThat(api.values("orders")).containsExactly("one");
    }

    @Test
    void disconnectStoresNothingAndLostAckStoresOnce() throws Exception {
        HttpClient client = HttpClient.newHttpClient();

        produceThroughFaults(
                IOException.class,
                () -> client.send(post(ORDERS + "/records", "one"), HttpResponse.BodyHandlers.ofString())
                        .statusCode());
    }

    @Test
    void overHttp2TheyResetOnlyTheStream() throws Exception {
        try (Http2Probe client = new Http2Probe(node.http())) {
            produceThroughFaults(
                    StreamResetException.class,
                    () -> client.send(HttpMethod.POST, ORDERS + "/records", "one", "Idempotency-Key", "key")
                            .await()
                            .status());
        }
    }

    private static void produceThroughFaults(Class<? extends Exception> failure, Callable<Integer> produce)
            throws Exception {
        api.inject("{'action':'disconnect','api':'HttpProduce','times':1}");
        api.inject("{'action':'lose_ack','api':'Http','times':1}");

        assertThatThrownBy(produce::call).isInstanceOf(failure);
        assertThat(api.values("orders")).isEmpty();
        assertThatThrownBy(produce::call).isInstanceOf(failure);
        assertThat(api.values("orders")).containsExactly("one");
        assertThat(produce.call()).isEqualTo(200);
        assertThat(api.values("orders")).containsExactly("one");
    }

    @Test
    void delayHoldsRequestsAndWebSocketsUntilItIsRemoved() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        String fault = api.inject("{'action':'delay','api':'Http','delay_ms':600000}");
        var produced = client.sendAsync(post(ORDERS + "/records", "one"), HttpResponse.BodyHandlers.ofString());
        CompletableFuture<WebSocket> socket = client.newWebSocketBuilder()
                .buildAsync(
                        URI.create(node.http().replace("http:", "ws:") + ORDERS + "/stream"),
                        new WebSocket.Listener() {});
        Await.until("both are delayed", () -> api.hits(fault) == 2);
        assertThat(api.values("orders")).isEmpty();

        api.http.delete("/testing/faults");

        assertThat(produced.get().statusCode()).isEqualTo(200);
        socket.get().abort();
    }

    @Test
    void errorRejectsAStreamOfTheSelectedGroup() {
        api.inject("{'action':'error','api':'HttpStream','group':'billing','error':'403'}");

        HttpProbe.Answer answer = api.http.get(ORDERS + "/stream?group=billing");

        assertThat(answer.status()).isEqualTo(403);
        assertThat(answer.body()).contains("injected fault");
    }

    /** The delay proves that all requests are open at once. */
    @Test
    @RequiresFeature("queues")
    void oneHttp2ConnectionCarriesHundredsOfPolls() throws Exception {
        try (Http2Probe client = new Http2Probe(node.http())) {
            String fault = api.inject("{'action':'delay','api':'HttpReceive','group':'workers','delay_ms':600000}");

            var polls = Stream.generate(
                            () -> client.send(HttpMethod.POST, ORDERS + "/queues/workers/receive?wait_ms=0", ""))
                    .limit(300)
                    .toList();

            Await.until("all polls are open", () -> api.hits(fault) == polls.size());
            api.http.delete("/testing/faults");
            for (var poll : polls) {
                assertThat(poll.await().status()).as(poll.await().body()).isEqualTo(200);
            }
        }
    }

    @Test
    void consoleLatencyIncludesHttp() {
        api.http.send("POST", ORDERS + "/records", "text/plain", "one");

        Await.until(
                "the history has a produce latency",
                () -> api.http
                        .get("/admin/brokers/1/history")
                        .body()
                        .matches("(?s).*\"produce_p99_ms\":\\[[^]]*[1-9].*"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'action':'disconnect','api':'HttpProduced'}",
                "{'action':'error','api':'HttpProduce','error':'NOT_ENOUGH_REPLICAS'}",
                "{'action':'error','api':'HttpProduce','error':'200'}",
                "{'action':'disconnect','api':'HttpProduce','group':'workers'}",
                "{'action':'disconnect','api':'Http','transactional_id':'payments'}",
                "{'action':'lose_ack','api':'HttpStream'}"
            })
    void rejectsARuleThatCannotApply(String rule) {
        assertThat(api.attempt("/faults", rule).status()).isEqualTo(422);
    }
}
