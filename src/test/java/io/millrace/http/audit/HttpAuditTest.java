package io.millrace.http.audit;

import static io.millrace.http.RequiredPermissions.onCluster;
import static io.millrace.http.RequiredPermissions.onTopic;
import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.ALTER_CONFIGS;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.Operation.WRITE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RequiredPermissions;
import io.millrace.http.Route;
import io.millrace.http.RouteDeclaration;
import io.millrace.http.RouteTable;
import io.millrace.security.access.Caller;
import io.millrace.security.audit.AuditLog;
import io.millrace.security.audit.AuditedCaller;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpAuditTest {
    private static final AuditedCaller ANN =
            new AuditedCaller(new Caller("User:ann", "10.0.0.1"), "HTTPS", true, "curl");
    private static final Map<String, String> NOTHING = Map.of();

    private final AuditLog trail = new AuditLog(
            BrokerConfig.defaults()
                    .with("audit.to", "file")
                    .with("audit.events", "management,admin,produce,consume")
                    .audit(),
            1,
            "1",
            new ManualClock(1_000));
    private final HttpAudit audit = new HttpAudit(trail);

    private void ask(
            HttpMethod method,
            String route,
            RequiredPermissions requiredPermissions,
            Map<String, String> path,
            Map<String, String> query,
            String body,
            String reply) {
        ask(
                method,
                route,
                requiredPermissions,
                path,
                query,
                body,
                Future.succeededFuture(ApiReply.json(new JsonObject(reply))));
    }

    private void ask(
            HttpMethod method,
            String route,
            RequiredPermissions requiredPermissions,
            Map<String, String> path,
            Map<String, String> query,
            String body,
            Future<ApiReply> reply) {
        Route asked = route(method, route, requiredPermissions, reply);
        audit.recordOutcome(
                ANN,
                asked,
                new ApiRequest(method, route, path, query, NOTHING, Buffer.buffer(body), CallerPermissions.INTERNAL),
                reply);
    }

    private static Route route(
            HttpMethod method, String route, RequiredPermissions requiredPermissions, Future<ApiReply> reply) {
        RouteTable.Builder routes = RouteTable.builder();
        RouteDeclaration declared = method.equals(HttpMethod.GET)
                ? routes.get(route, requiredPermissions, "Stub")
                : method.equals(HttpMethod.DELETE)
                        ? routes.delete(route, requiredPermissions, "Stub")
                        : method.equals(HttpMethod.PATCH)
                                ? routes.patch(route, requiredPermissions, "Stub")
                                : routes.post(route, requiredPermissions, "Stub");
        declared.returns(Object.class).handleRaw(request -> reply);
        return routes.build().routes().get(0);
    }

    /** Kind, activity and what it was about, of each event so far. */
    private List<String> events() {
        return trail.fileQueue().orElseThrow().peekBatch().lines().stream()
                .map(line -> new JsonObject(new String(line, UTF_8)))
                .peek(event -> assertThat(event.encode()).doesNotContain("marked"))
                .map(event -> event.getInteger("type_uid") + " "
                        + event.getJsonArray("resources", JsonArray.of(event.getJsonObject("user", new JsonObject())))
                                .getJsonObject(0)
                                .getString("name", "")
                        + " " + event.getJsonObject("unmapped").getString("detail", "") + " "
                        + event.getString("status_code", "ok"))
                .toList();
    }

    @Test
    void tellsOfPeopleAndNotOfTheirPasswords() {
        ask(
                HttpMethod.POST,
                "/admin/users",
                onCluster(ALTER),
                NOTHING,
                NOTHING,
                "{\"name\":\"bob\",\"password\":\"marked\"}",
                "{\"name\":\"bob\",\"password\":\"marked\"}");
        ask(
                HttpMethod.POST,
                "/admin/users/{user}/password",
                onCluster(ALTER),
                Map.of("user", "bob"),
                NOTHING,
                "{\"password\":\"marked\"}",
                "{\"password\":\"marked\"}");
        ask(
                HttpMethod.DELETE,
                "/admin/acls",
                onCluster(ALTER),
                NOTHING,
                Map.of("principal", "bob"),
                "",
                "{\"removed\":[{\"principal\":\"User:bob\",\"permission\":\"ALLOW\",\"operation\":\"READ\","
                        + "\"resource_type\":\"TOPIC\",\"resource_name\":\"o\",\"pattern_type\":\"PREFIXED\",\"host\":\"*\"}]}");
        ask(
                HttpMethod.PATCH,
                "/admin/roles/{role}",
                onCluster(ALTER),
                Map.of("role", "analyst"),
                NOTHING,
                "{\"add\":[\"bob\"],\"remove\":[\"eve\"]}",
                "{}");

        assertThat(events())
                .containsExactly(
                        "300101 bob  ok",
                        "300103 bob  ok",
                        "300502 bob allow read on topic o* ok",
                        "300501 bob role analyst ok",
                        "300502 eve role analyst ok");
    }

    @Test
    void tellsWhoseQuotaItWasAndWhatItBecame() {
        ask(
                HttpMethod.PATCH,
                "/admin/quotas",
                onCluster(ALTER_CONFIGS),
                NOTHING,
                NOTHING,
                "{\"entity\":{\"user\":\"ann\",\"client-id\":null},\"quotas\":{\"producer_byte_rate\":\"1MB\",\"request_percentage\":null}}",
                "{\"before\":{\"producer_byte_rate\":5.0,\"request_percentage\":50.0},\"quotas\":{\"producer_byte_rate\":1048576.0}}");

        JsonObject event = event();

        assertThat(event.getJsonArray("resources").getJsonObject(0).getString("name"))
                .isEqualTo("user=ann, client-id=(default)");
        assertThat(event.getJsonObject("unmapped").getString("detail"))
                .isEqualTo("producer_byte_rate=1048576.0, request_percentage unset");
        assertThat(event.getJsonObject("unmapped").getString("before"))
                .isEqualTo("producer_byte_rate=5.0, request_percentage=50.0");
    }

    @Test
    void tellsWhatASettingWasBefore() {
        ask(
                HttpMethod.PATCH,
                "/admin/topics/{topic}/configs",
                onTopic(ALTER_CONFIGS),
                Map.of("topic", "orders"),
                NOTHING,
                "{\"configs\":{\"retention.ms\":\"1000\"}}",
                "{\"changes\":[{\"name\":\"retention.ms\",\"before\":\"604800000\",\"value\":\"1000\"}]}");

        JsonObject told = event().getJsonObject("unmapped");

        assertThat(told.getString("detail")).isEqualTo("retention.ms=1000");
        assertThat(told.getString("before")).isEqualTo("retention.ms=604800000");
    }

    private JsonObject event() {
        return new JsonObject(
                new String(trail.fileQueue().orElseThrow().peekBatch().lines().get(0), UTF_8));
    }

    @Test
    void tellsOfTopicsAndNotOfRecordsOrFilters() {
        Map<String, String> orders = Map.of("topic", "orders");
        ask(
                HttpMethod.PATCH,
                "/admin/topics/{topic}/configs",
                onTopic(ALTER_CONFIGS),
                orders,
                NOTHING,
                "{\"configs\":{\"retention.ms\":1,\"no.such\":\"marked\",\"segment.ms\":null}}",
                "{}");
        ask(
                HttpMethod.POST,
                "/topics/{topic}",
                onTopic(WRITE),
                orders,
                NOTHING,
                "{\"records\":[{\"value\":\"marked\"}]}",
                "{}");
        ask(
                HttpMethod.GET,
                "/topics/{topic}/search",
                onTopic(READ),
                orders,
                Map.of("value", "marked"),
                "",
                "{\"v\":\"marked\"}");
        ask(HttpMethod.DELETE, "/admin/topics/{topic}", onTopic(DELETE), orders, Map.of("dry_run", ""), "", "{}");
        ask(HttpMethod.GET, "/admin/topics/{topic}", onTopic(DESCRIBE), orders, NOTHING, "", "{}");

        assertThat(events())
                .containsExactly(
                        "600303 orders retention.ms=1, no.such set, segment.ms unset ok",
                        "600303 orders  ok",
                        "600302 orders  ok");
    }

    @Test
    void tellsWhatWasRefusedWhateverItWas() {
        Future<ApiReply> refusal = Future.failedFuture(
                new RequestRejectedException(ProblemCode.NOT_ALLOWED, "User:ann may not, and marked"));
        ask(
                HttpMethod.GET,
                "/admin/topics/{topic}",
                onTopic(DESCRIBE),
                Map.of("topic", "secret"),
                NOTHING,
                "",
                refusal);
        audit.recordRejection(
                ANN,
                route(HttpMethod.GET, "/topics/{topic}", onTopic(DESCRIBE), refusal),
                Map.of("topic", "hidden"),
                NOTHING,
                new Problem(ProblemCode.TOPIC_NOT_FOUND, "Topic 'hidden' does not exist."));

        assertThat(events()).containsExactly("600302 secret  NOT_ALLOWED", "600302 hidden  TOPIC_NOT_FOUND");
    }
}
