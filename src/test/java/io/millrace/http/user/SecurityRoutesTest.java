package io.millrace.http.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.BrokerConfig;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.Route;
import io.millrace.http.RouteTable;
import io.millrace.metadata.access.AccessService;
import io.millrace.metadata.service.UserService;
import io.millrace.security.access.AccessPolicy;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.login.ScramMechanism;
import io.millrace.testkit.FakeMetadata;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityRoutesTest {
    private static final Vertx VERTX = Vertx.vertx();
    private static final String STRANGE = "Ann \"<b>O'Hara</b>\" " + "x".repeat(229);

    private final FakeMetadata metadata = new FakeMetadata(BrokerConfig.defaults());
    private final AclAuthorizer control = new AclAuthorizer(
            Optional.of(new AccessPolicy(Set.of("User:root"), false)),
            () -> metadata.image().security().acls());
    private List<Route> routes = routes(control);
    private String caller = "User:root";

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    private List<Route> routes(AclAuthorizer access) {
        RouteTable.Builder table = RouteTable.builder();
        new SecurityRoutes(
                        VERTX,
                        new UserService(metadata, metadata),
                        new AccessService(metadata, metadata, access),
                        access,
                        List.of(),
                        Optional.of("SASL_SSL"),
                        new ManualClock(0))
                .addTo(table);
        return table.build().routes();
    }

    /** Answers as the node does; {@code target} is a path with its query. */
    private JsonObject ask(String method, String target, String body, String... headers) throws Exception {
        String[] parts = target.split("\\?", 2);
        Map<String, String> query = parts.length == 1
                ? Map.of()
                : List.of(parts[1].split("&")).stream()
                        .map(each -> each.split("=", 2))
                        .collect(Collectors.toMap(each -> each[0], each -> each.length == 1 ? "" : each[1]));
        String user = parts[0].replaceFirst("/admin/users/?", "");
        boolean ofUser = parts[0].startsWith("/admin/users/");
        String path = ofUser ? parts[0].replace(user, "{user}") : parts[0];
        Map<String, String> known = new HashMap<>(Map.of("principal", caller, "client", "127.0.0.1", "scheme", "http"));
        for (int index = 0; index < headers.length; index += 2) {
            known.put(headers[index], headers[index + 1]);
        }
        Route route = routes.stream()
                .filter(each -> each.path().equals(path) && each.method().name().equals(method))
                .findFirst()
                .orElseThrow();
        assertThat(route.query()).containsAll(query.keySet());
        ApiRequest request = new ApiRequest(
                HttpMethod.valueOf(method),
                target,
                ofUser ? Map.of("user", user) : Map.of(),
                query,
                known,
                Buffer.buffer(body),
                CallerPermissions.INTERNAL);
        return route.handler()
                .handle(request)
                .toCompletionStage()
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS)
                .body()
                .toJsonObject();
    }

    private JsonObject get(String target) throws Exception {
        return ask("GET", target, "");
    }

    private static JsonObject rule(String principal, String operation, String type, String name) {
        return new JsonObject()
                .put("principal", principal)
                .put("operation", operation)
                .put("resource_type", type)
                .put("resource_name", name);
    }

    private JsonObject make(String query, JsonObject... rules) throws Exception {
        return ask(
                "POST",
                "/admin/acls" + query,
                new JsonObject().put("acls", new JsonArray(List.of(rules))).encode());
    }

    private static List<String> sentences(JsonObject reply, String field) {
        return reply.getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .map(rule -> rule.getString("principal") + " " + rule.getString("permission") + " "
                        + rule.getString("operation") + " " + rule.getString("resource_type") + " "
                        + rule.getString("pattern_type") + " " + rule.getString("resource_name"))
                .toList();
    }

    @Test
    void aPasswordIsMadeShownOnceAndGood() throws Exception {
        JsonObject made = ask(
                "POST", "/admin/users", new JsonObject().put("name", STRANGE).encode());

        assertThat(made.getString("password")).hasSize(24);
        assertThat(metadata.image().security().users().of(STRANGE))
                .extracting(credential -> credential.mechanism())
                .containsExactlyInAnyOrder(ScramMechanism.values());
        JsonObject listed =
                get("/admin/users?search=O'HARA").getJsonArray("users").getJsonObject(0);
        assertThat(listed.getString("name")).isEqualTo(STRANGE);
        assertThat(listed.encode()).doesNotContain(made.getString("password"));
    }

    @Test
    void aPasswordNeedsAPrivateConnection() throws Exception {
        String[] fromAfar = {"client", "10.0.0.7"};

        assertThatThrownBy(() -> ask("POST", "/admin/users", "{\"name\":\"ann\"}", fromAfar))
                .isInstanceOf(RequestRejectedException.class)
                .hasMessageContaining("only be set over HTTPS");
        assertThat(metadata.image().security().users().credentials()).isEmpty();
        assertThat(ask("GET", "/admin/users", "", fromAfar).getString("no_passwords"))
                .contains("HTTPS");

        ask("POST", "/admin/users", "{\"name\":\"ann\"}", "client", "10.0.0.7", "scheme", "https");
        assertThat(metadata.image().security().users().credentials()).containsOnlyKeys("ann");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"name\":\"\"}",
                "{\"name\":\"ann \"}",
                "{\"name\":\"a\\nb\"}",
                "{\"name\":\"ann\",\"password\":\"\"}",
                "{}"
            })
    void refusesUsersWhoCouldNotLogIn(String body) {
        assertThatThrownBy(() -> ask("POST", "/admin/users", body)).isInstanceOf(RequestRejectedException.class);
    }

    @Test
    void rulesAreFoundByWhomTheyAreForAndByWhatTheyAreAbout() throws Exception {
        make(
                "",
                rule("ann", "read", "topic", "orders"),
                rule("user:bob", "write", "topic", "ord").put("pattern_type", "prefixed"),
                rule("User:*", "describe", "topic", "*"),
                rule("ann", "read", "group", "billing"));

        assertThat(sentences(get("/admin/acls?principal=ann"), "acls"))
                .containsExactly(
                        "User:ann ALLOW READ TOPIC LITERAL orders", "User:ann ALLOW READ GROUP LITERAL billing");
        assertThat(sentences(get("/admin/acls?resource_type=topic&resource_name=orders&pattern_type=match"), "acls"))
                .containsExactly(
                        "User:* ALLOW DESCRIBE TOPIC LITERAL *",
                        "User:ann ALLOW READ TOPIC LITERAL orders",
                        "User:bob ALLOW WRITE TOPIC PREFIXED ord");
        assertThat(sentences(get("/admin/acls?search=BILL"), "acls")).hasSize(1);
        assertThat(get("/admin/acls?page_size=2&page=2").getJsonArray("acls")).hasSize(2);
    }

    @Test
    void aDryRunChangesNothingAndSaysWhatIsNew() throws Exception {
        JsonObject known = rule("ann", "READ", "TOPIC", "orders");
        make("", known);

        JsonObject plan = make("?dry_run=true", known, rule("ann", "READ", "GROUP", "billing"));

        assertThat(sentences(plan, "added")).containsExactly("User:ann ALLOW READ GROUP LITERAL billing");
        assertThat(sentences(plan, "existing")).containsExactly("User:ann ALLOW READ TOPIC LITERAL orders");
        assertThat(get("/admin/acls").getInteger("total")).isEqualTo(1);
    }

    @Test
    void saysFromWhomADenialTakesWhat() throws Exception {
        make("", rule("ann", "READ", "TOPIC", "orders"), rule("bob", "READ", "TOPIC", "shop"));

        JsonObject effects = make(
                        "?dry_run", rule("User:*", "READ", "TOPIC", "*").put("permission", "deny"))
                .getJsonObject("effects");

        assertThat(effects.getJsonArray("losses").encode())
                .isEqualTo(
                        "[{\"resource_type\":\"TOPIC\",\"resource_name\":\"orders\",\"pattern_type\":\"LITERAL\",\"principal\":\"User:ann\",\"operations\":[\"READ\"]},"
                                + "{\"resource_type\":\"TOPIC\",\"resource_name\":\"shop\",\"pattern_type\":\"LITERAL\",\"principal\":\"User:bob\",\"operations\":[\"READ\"]}]");
        assertThat(effects.getBoolean("caller_loses_admin")).isFalse();
    }

    @Test
    void saysWhenARuleLocksItsMakerOut() throws Exception {
        make("", rule("ann", "ALTER", "CLUSTER", "kafka-cluster"));
        caller = "User:ann";

        JsonObject denied =
                make("?dry_run", rule("ann", "ALL", "CLUSTER", "kafka-cluster").put("permission", "DENY"));
        JsonObject removed = ask("DELETE", "/admin/acls?principal=ann&dry_run", "");

        assertThat(denied.getJsonObject("effects").getBoolean("caller_loses_admin"))
                .isTrue();
        assertThat(removed.getJsonObject("effects").getBoolean("caller_loses_admin"))
                .isTrue();
        assertThat(removed.getJsonObject("effects").getBoolean("no_admin_remains"))
                .isTrue();
        assertThat(get("/admin/acls").getInteger("total")).isEqualTo(1);
    }

    @Test
    void saysWhenTheLastOneGoesWhoCouldMakeRules() throws Exception {
        ask("POST", "/admin/users", "{\"name\":\"root\"}");
        ask("POST", "/admin/users", "{\"name\":\"ann\"}");
        make("", rule("ann", "READ", "TOPIC", "orders"));
        ask("POST", "/admin/roles", "{\"name\":\"analyst\",\"members\":[\"ann\"]}");

        JsonObject last = ask("DELETE", "/admin/users/root?dry_run", "");
        JsonObject other = ask("DELETE", "/admin/users/ann", "");

        assertThat(last.getBoolean("no_admin_remains")).isTrue();
        assertThat(last.getBoolean("is_caller")).isTrue();
        assertThat(other.getBoolean("no_admin_remains")).isFalse();
        assertThat(other.getJsonArray("roles")).containsExactly("analyst");
        assertThat(metadata.image().security().acls().roles().members()).isEmpty();
        assertThat(metadata.image().security().users().credentials()).containsOnlyKeys("root");
        assertThat(get("/admin/acls").getInteger("total")).isZero();
    }

    @Test
    void explainsWithTheRulesThatDecide() throws Exception {
        make("", rule("ann", "WRITE", "TOPIC", "ord").put("pattern_type", "PREFIXED"));
        String question = "/admin/acls/explain?resource_type=topic&resource_name=orders&principal=";

        JsonObject yes = get(question + "ann&operation=describe");
        JsonObject no = get(question + "ann&operation=delete");

        assertThat(yes.getBoolean("allowed")).isTrue();
        assertThat(sentences(yes, "acls")).containsExactly("User:ann ALLOW WRITE TOPIC PREFIXED ord");
        assertThat(no.getBoolean("allowed")).isFalse();
        assertThat(no.getString("reason")).isEqualTo("NO_MATCH");
        assertThat(get(question + "root&operation=delete").getString("reason")).isEqualTo("SUPER_USER");
        assertThat(get(question + "ann").getJsonArray("decisions").stream()
                        .map(JsonObject.class::cast)
                        .filter(decision -> decision.getBoolean("allowed"))
                        .map(decision -> decision.getString("operation")))
                .containsExactly("WRITE", "DESCRIBE");
    }

    @Test
    void explainsThroughWhomARoleHolds() throws Exception {
        make("", rule("Role:analyst", "READ", "TOPIC", "orders"), rule("Group:ops", "READ", "TOPIC", "logs"));
        new AccessService(metadata, metadata, control)
                .alterRole("analyst", List.of("Group:ops"), List.of())
                .await();
        String question = "/admin/acls/explain?principal=ann&operation=read&resource_type=topic&resource_name=orders";

        JsonObject yes = get(question + "&groups=dev,ops");

        assertThat(yes.getBoolean("allowed")).isTrue();
        assertThat(yes.getJsonArray("acls").getJsonObject(0).getString("via_member"))
                .isEqualTo("Group:ops");
        assertThat(get(question).getBoolean("allowed")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?search=", "?pattern_type=any", "?pattern_type=match"})
    void neverRemovesEveryRuleByMistake(String filter) {
        assertThatThrownBy(() -> ask("DELETE", "/admin/acls" + filter, ""))
                .hasMessageContaining("would delete all ACLs");
    }

    @Test
    void saysWhatToSetWhereNothingIsControlled() {
        routes = routes(AclAuthorizer.DISABLED);

        for (String target : List.of("/admin/acls", "/admin/acls/explain", "/admin/roles")) {
            assertThatThrownBy(() -> get(target))
                    .isInstanceOf(RequestRejectedException.class)
                    .hasMessageContaining("super.users=User:NAME")
                    .hasMessageContaining("authorizer.class.name=");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    {"operation":"fly"}                              | Unknown operation 'fly'. Valid values: ALL, READ
                    {"operation":"write","resource_type":"group"}    | WRITE does not apply to resource type GROUP. Valid operations: READ, DELETE
                    {"resource_name":""}                             | Use * to match all names
                    {"host":"10.0.0.0/99"}                           | Invalid host '10.0.0.0/99'
                    {"resource_name":"orders "}                      | 'orders ' has leading or trailing whitespace
                    {"principal":":ann"}                             | Invalid principal ':ann'
                    {"pattern_type":"match"}                         | Valid values: LITERAL, PREFIXED
                    {"colour":"red"}                                 | Unknown field 'colour'
                    """)
    void refusesRulesThatMeanNothing(String wrong, String sentence) {
        JsonObject rule = rule("ann", "READ", "TOPIC", "orders").mergeIn(new JsonObject(wrong));

        assertThatThrownBy(() -> make("", rule)).hasMessageContaining(sentence);
    }
}
