package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.http.clients.ClientList;
import io.millrace.http.json.ApiJson;
import io.millrace.security.delegation.ApiTokenSecret;
import io.millrace.testkit.Await;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.KnownRoutes;
import io.millrace.testkit.OAuthNode;
import io.millrace.testkit.RandomAccessRules;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** API tokens and CORS on a broker with ACLs, an identity provider and an audit log. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApplicationAccessTest {
    private static final String ORIGIN = "https://shop.example.org";
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final String RECORDS = "/api/v1/topics/orders/records";
    private static final String TOKENS = "/admin/tokens";

    private final String root = OAuthNode.MINT.token("root", Map.of());
    private final Path auditFile;
    private final OAuthNode node;

    ApplicationAccessTest(@TempDir Path home) throws IOException {
        auditFile = home.resolve("audit.json");
        node = new OAuthNode(
                home,
                "http.cors.allowed.origins=HTTPS://Shop.example.org:443/",
                "audit.to=file",
                "audit.file=" + auditFile);
        node.change("POST", "/admin/topics", Map.of("topic_name", "orders"));
        node.change("POST", "/admin/topics", Map.of("topic_name", "salaries"));
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private Answer send(String bearer, String method, String path, String body, String... headers) {
        return node.http()
                .send(
                        method,
                        path,
                        "application/json",
                        body,
                        Stream.concat(Stream.of("Authorization", "Bearer " + bearer), Stream.of(headers))
                                .toArray(String[]::new));
    }

    private Answer create(String bearer, Map<String, Object> fields) {
        JsonObject body = JsonObject.of("name", "shop", "operations", List.of("write"), "topics", List.of("orders"));
        return send(bearer, "POST", TOKENS, body.mergeIn(new JsonObject(fields)).encode());
    }

    private String token(String bearer, Map<String, Object> fields) {
        Answer created = create(bearer, fields);
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        return created.json().getString("token");
    }

    private int produce(String bearer) {
        return send(bearer, "POST", RECORDS, "1").status();
    }

    private int revoke(String bearer, String token) {
        return send(bearer, "DELETE", TOKENS + "/" + token, "").status();
    }

    @Test
    void aSuperUsersTokenIsLimitedToItsScope() {
        String token = token(root, Map.of());

        Answer other = send(token, "POST", "/api/v1/topics/salaries/records", "1");

        assertThat(other.status()).isEqualTo(403);
        assertThat(other.body()).contains("API token", "salaries").doesNotContain("acl grant");
        assertThat(produce(token)).isEqualTo(200);
        assertThat(produce(token(root, Map.of("operations", List.of("read"))))).isEqualTo(403);
        assertThat(List.of(produce(token + "0"), produce("mrt_"))).containsOnly(401);
    }

    @Test
    @RequiresFeature("queues")
    void aRedriveAppendsACopyOnlyForACallerThatMayWrite() {
        node.change("POST", "/admin/topics", Map.of("topic_name", "jobs", "partitions_count", 1));
        String queue = "/api/v1/topics/jobs/queues/workers/";
        String reader = token(
                root, Map.of("topics", List.of("jobs"), "operations", List.of("read"), "groups", List.of("workers")));
        send(root, "POST", "/api/v1/topics/jobs/records", "1");
        reject(queue);
        assertThat(redrive(reader, queue).getInteger("redriven")).isOne();
        reject(queue);
        assertThat(send(root, "POST", "/admin/topics/jobs/empty", "").status()).isEqualTo(200);

        JsonObject denied = redrive(reader, queue);

        assertThat(denied.getInteger("redriven")).isZero();
        assertThat(denied.getJsonArray("failures")).singleElement().asString().contains("WRITE", "jobs");
        assertThat(redrive(root, queue).getInteger("redriven")).isOne();
    }

    private JsonObject redrive(String bearer, String queue) {
        return send(bearer, "POST", queue + "redrive", "{\"all\":true}").json();
    }

    private void reject(String queue) {
        JsonObject job = Await.until(
                        "a job is delivered",
                        Await.PATIENCE,
                        () -> send(root, "POST", queue + "receive", "").json().getJsonArray("records"),
                        jobs -> !jobs.isEmpty())
                .getJsonObject(0);
        send(
                root,
                "POST",
                queue + "reject",
                JsonObject.of("receipts", List.of(job.getString("receipt"))).encode());
        Await.until(
                "the job has failed",
                () -> !send(root, "GET", queue + "failed", "")
                        .json()
                        .getJsonArray("records")
                        .isEmpty());
    }

    @Test
    void aTokenLearnsThatItsTopicDoesNotExist() {
        String token = token(root, Map.of("topics", List.of("absent")));

        Answer answer = send(token, "POST", "/api/v1/topics/absent/records", "1");

        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.body()).contains("does not exist", "topic create");
    }

    @Test
    void noOtherRouteAcceptsATokenOrAnotherOrigin() throws IOException {
        String token = token(root, Map.of("topics", List.of("*"), "operations", List.of("read", "write")));

        for (String line : KnownRoutes.lines()) {
            String[] route = line.replaceAll("\\{[a-z_]+}", "orders").split("[ :]", 3);
            Answer preflight = node.http()
                    .send("OPTIONS", route[0], "", "", "Origin", ORIGIN, "Access-Control-Request-Method", route[1]);

            if (line.startsWith("/api/v1/")) {
                assertThat(preflight.status()).as(line).isEqualTo(204);
                assertThat(allowedOrigin(preflight)).as(line).contains(ORIGIN);
            } else {
                assertThat(allowedOrigin(preflight)).as(line).isEmpty();
                assertThat(send(token, route[1], route[0], "").status())
                        .as(line)
                        .isEqualTo(403);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/api/v1/topics/orders/record, 404, true",
        RECORDS + ", 405, true",
        "/api/v1/../../admin/topics, 200, false",
        "/api/v1/%2e%2e/%2e%2e/admin/topics, 200, false",
        "/api/v10, 404, false"
    })
    void aPageCanReadEveryResponseOfTheApplicationApiAndNoOther(String path, int status, boolean readable) {
        Answer answer = send(root, "GET", path, "", "Origin", ORIGIN);

        assertThat(answer.status()).isEqualTo(status);
        assertThat(allowedOrigin(answer).isPresent()).isEqualTo(readable);
    }

    private static Optional<String> allowedOrigin(Answer answer) {
        return answer.response().headers().firstValue(ALLOW_ORIGIN);
    }

    @Test
    void aPageNeedsAListedOriginAndAToken() {
        node.change("POST", "/admin/users", Map.of("name", "eve", "password", "secret"));
        String basic = "Basic " + Base64.getEncoder().encodeToString("eve:secret".getBytes(StandardCharsets.UTF_8));

        Answer password =
                node.http().send("POST", RECORDS, "text/plain", "1", "Origin", ORIGIN, "Authorization", basic);

        assertThat(password.status()).isEqualTo(401);
        assertThat(allowedOrigin(password)).contains(ORIGIN);
        assertThat(password.response().headers().firstValue("Access-Control-Allow-Credentials"))
                .isEmpty();
        assertThat(send(root, "POST", RECORDS, "1", "Origin", ORIGIN).status()).isEqualTo(200);
        for (String origin : List.of("null", ORIGIN + ".example", ORIGIN + ":8443", "http://shop.example.org")) {
            Answer rejected = send(root, "POST", RECORDS, "1", "Origin", origin);
            assertThat(rejected.status()).as(origin).isEqualTo(403);
            assertThat(rejected.body()).contains("http.cors.allowed.origins");
            assertThat(allowedOrigin(rejected)).isEmpty();
        }
    }

    @SeededTest(rounds = 3, longRounds = 60)
    void aTokenHasAtMostItsOwnersCurrentPermissions(int repetition) {
        Random random = Seeds.random("ApplicationAccessTest", repetition);
        String ann = OAuthNode.MINT.token("ann", Map.of("groups", RandomAccessRules.groups(random)));
        String own = token(ann, Map.of());
        String onBehalf = token(root, Map.of("owner", "ann"));

        for (int round = 0; round < 15; round++) {
            List<AclBinding> acls = RandomAccessRules.acls(random, "orders");
            node.setAcls(acls);
            int status = produce(ann);

            assertThat(produce(own)).as("%s", acls).isEqualTo(status).isIn(200, 403);
            assertThat(produce(onBehalf)).as("%s", acls).isIn(status, 403);
        }
    }

    @Test
    void aGroupsDenyAppliesAndADeletedUsersTokensDoNotReturn() {
        node.change("POST", "/admin/users", Map.of("name", "bob"));
        String ofBob = token(root, Map.of("owner", "User:bob", "expires_in", "365d"));
        String ofMember = token(OAuthNode.MINT.token("ann", Map.of("groups", List.of("temps"))), Map.of());
        String ofUnknown = token(root, Map.of("owner", "ann"));
        node.setAcls(List.of(
                OAuthNode.acl(ResourceType.TOPIC, "orders", "User:*", AclOperation.ALL, true),
                OAuthNode.acl(ResourceType.TOPIC, "orders", "Group:temps", AclOperation.WRITE, false)));
        assertThat(Stream.of(ofBob, ofMember, ofUnknown).map(this::produce)).containsExactly(200, 403, 403);

        node.change("DELETE", "/admin/users/bob", Map.of());
        node.change("POST", "/admin/users", Map.of("name", "bob"));

        assertThat(produce(ofBob)).isEqualTo(401);
    }

    @Test
    void aUserManagesOnlyItsOwnTokens() {
        String carl = OAuthNode.MINT.token("carl", Map.of());
        String other = token(root, Map.of());

        String own = token(carl, Map.of());

        assertThat(node.get(carl, TOKENS).body())
                .contains(ApiTokenSecret.idOf(own))
                .doesNotContain(own, ApiTokenSecret.idOf(other));
        assertThat(create(carl, Map.of("owner", "root")).status()).isEqualTo(403);
        assertThat(revoke(carl, other)).isEqualTo(404);
        assertThat(revoke(carl, own)).isEqualTo(200);
        assertThat(List.of(produce(own), produce(other))).containsExactly(401, 200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"operations":["all"]}               | 'all'
            {"operations":[]}                    | no operations
            {"topics":[]}                        | 1 to 100 topics
            {"topics":["a,b"]}                   | a,b
            {"topics":["*.eu"]}                  | *.eu
            {"group":["g"]}                      | Unknown field
            {"groups":["g"]}                     | read
            {"expires_in":"3600"}                | duration
            {"expires_in":"8d"}                  | delegation.token.max.lifetime.ms
            """)
    void rejectsAnUnclearRequest(String fields, String cause) {
        Answer answer = create(root, new JsonObject(fields).getMap());

        assertThat(answer.status()).isIn(400, 422);
        assertThat(answer.body()).contains(cause);
    }

    @Test
    void aTokenExpires() {
        String token = token(root, Map.of("expires_in", "100ms"));

        Await.until("the token is rejected", () -> produce(token) == 401);

        assertThat(send(token, "POST", RECORDS, "1").body()).contains("expired at");
    }

    @Test
    @RequiresFeature("queues")
    void aTokenWithoutGroupsCoversNoGroup() {
        Answer created = create(root, Map.of("operations", List.of("read")));
        String token = created.json().getString("token");

        assertThat(created.json().getJsonArray("groups")).isEmpty();
        assertThat(send(token, "POST", "/api/v1/topics/orders/queues/any/receive?wait_ms=0", "")
                        .status())
                .isEqualTo(403);
        assertThat(send(token, "GET", "/api/v1/topics/orders/stream?group=any", "")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void revocationEndsAStream() {
        String token = token(root, Map.of("operations", List.of("read")));

        try (EventStream stream =
                new EventStream(node.http().uri() + "/api/v1/topics/orders/stream?access_token=" + token, "")) {
            revoke(root, token);

            assertThat(stream.take("error", 1).get(0).fields().encode()).contains("revoked");
        }
    }

    @ParameterizedTest
    @RequiresFeature("queues")
    @ValueSource(strings = {"token", "password"})
    void aWaitingReceiveGetsNoJobAfterItsCredentialHasEnded(String topic) {
        node.change("POST", "/admin/topics", Map.of("topic_name", topic, "partitions_count", 1));
        String queue = "/api/v1/topics/" + topic + "/queues/" + topic;
        String token =
                token(root, Map.of("operations", List.of("read"), "topics", List.of(topic), "groups", List.of(topic)));
        boolean isToken = topic.equals("token");
        if (!isToken) {
            node.change("POST", "/admin/users", Map.of("name", "root", "password", "first"));
        }
        String credential = isToken
                ? "Bearer " + token
                : "Basic " + Base64.getEncoder().encodeToString("root:first".getBytes(StandardCharsets.UTF_8));
        CompletableFuture<Answer> waiting = CompletableFuture.supplyAsync(
                () -> node.http().send("POST", queue + "/receive", "", "", "Authorization", credential));
        Await.until(
                "the receive waits", () -> send(root, "GET", queue, "").json().getBoolean("started", false));

        if (isToken) {
            revoke(root, token);
        } else {
            assertThat(send(root, "DELETE", "/admin/users/root", "").status()).isLessThan(300);
        }
        send(root, "POST", "/api/v1/topics/" + topic + "/records", "{\"salary\":1}");

        assertThat(waiting.join().body()).doesNotContain("salary");
        assertThat(waiting.join().status()).isEqualTo(401);
        assertThat(send(root, "POST", queue + "/receive", "").body()).contains("salary", "\"delivery_count\":1");
    }

    @Test
    void auditsATokenWithoutItsSecret() throws IOException {
        String token = token(root, Map.of());
        String id = ApiTokenSecret.idOf(token);

        send(token, "POST", "/api/v1/topics/salaries/records", "1");
        revoke(root, token);

        Await.untilAsserted(
                "the events are written",
                () -> assertThat(Files.readAllLines(auditFile))
                        .filteredOn(event -> event.contains(id))
                        .anyMatch(event -> event.contains("POST /admin/tokens") && event.contains("orders"))
                        .anyMatch(event -> event.contains("API_TOKEN"))
                        .anyMatch(event -> event.contains("outside the scope"))
                        .anyMatch(event -> event.contains("DELETE /admin/tokens")));
        assertThat(Files.readString(auditFile)).doesNotContain(ApiTokenSecret.PREFIX);
    }

    @Test
    void listsAnHttpClientUnderItsName() {
        String token = token(root, Map.of());

        send(token, "POST", RECORDS, "12345", "X-Client-Id", "till-7");
        send(token, "POST", RECORDS, "{", "X-Client-Id", "till-7");

        Await.untilAsserted(
                "the client is listed",
                () -> assertThat(ApiJson.convert(
                                        node.get(root, "/admin/clients?search=till-7")
                                                .json(),
                                        ClientList.class)
                                .clients())
                        .extracting(client -> List.<Object>of(
                                client.softwareName(),
                                client.producedBytes(),
                                client.errorCount(),
                                client.connections()))
                        .containsExactly(List.of("Java-http-client", 5L, 1L, 0)));
    }
}
