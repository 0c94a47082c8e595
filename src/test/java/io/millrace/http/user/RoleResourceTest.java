package io.millrace.http.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.BrokerConfig;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Route;
import io.millrace.http.RouteTable;
import io.millrace.metadata.access.AccessService;
import io.millrace.security.access.AccessPolicy;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.Roles;
import io.millrace.testkit.FakeMetadata;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleResourceTest {
    private final FakeMetadata metadata = new FakeMetadata(BrokerConfig.defaults());
    private final AclAuthorizer control = new AclAuthorizer(
            Optional.of(new AccessPolicy(Set.of("User:root"), false)),
            () -> metadata.image().security().acls());
    private final AccessService access = new AccessService(metadata, metadata, control);
    private String caller = "User:root";

    private JsonObject ask(String method, String role, String body, boolean dryRun) throws Exception {
        RouteTable.Builder table = RouteTable.builder();
        new RoleResource(
                        access,
                        control,
                        new KnownPrincipals(
                                () -> metadata.image().security().users(), List.of(), Optional.of("SASL_SSL")))
                .addTo(table);
        String path = role.isEmpty() ? "/admin/roles" : "/admin/roles/{role}";
        Route route = table.build().routes().stream()
                .filter(each -> each.path().equals(path) && each.method().name().equals(method))
                .findFirst()
                .orElseThrow();
        ApiReply reply = route.handler()
                .handle(new ApiRequest(
                        HttpMethod.valueOf(method),
                        path,
                        role.isEmpty() ? Map.of() : Map.of("role", role),
                        dryRun ? Map.of("dry_run", "true") : Map.of(),
                        Map.of("principal", caller, "client", "127.0.0.1"),
                        Buffer.buffer(body),
                        CallerPermissions.INTERNAL))
                .await();
        return reply.body().toJsonObject().put("status", reply.status());
    }

    private void allow(String principal, Operation operation, ResourceKind kind, String name) {
        access.add(List.of(new AclEntry(new ResourcePattern(kind, name, false), principal, "*", operation, true)))
                .await();
    }

    private Set<String> members() {
        return access.roles().of("analyst");
    }

    @Test
    void aRoleIsMadeChangedAndDeletedWithItsRules() throws Exception {
        allow("Role:analyst", Operation.READ, ResourceKind.TOPIC, "orders");

        JsonObject made = ask("POST", "", "{\"name\":\"analyst\",\"members\":[\"ann\",\"group:ops\"]}", false);
        assertThat(made.getInteger("status")).isEqualTo(201);
        assertThat(made.getJsonArray("members")).isEqualTo(new JsonArray(List.of("Group:ops", "User:ann")));
        assertThat(made.getInteger("acls")).isEqualTo(1);

        ask("PATCH", "analyst", "{\"add\":[\"bob\"],\"remove\":[\"ann\"]}", false);
        assertThat(members()).containsExactlyInAnyOrder("User:bob", "Group:ops");

        JsonObject plan = ask("DELETE", "analyst", "", true);
        assertThat(members()).hasSize(2);
        JsonObject gone = ask("DELETE", "analyst", "", false);
        assertThat(gone).isEqualTo(plan);
        assertThat(gone.getJsonArray("acls")).hasSize(1);
        assertThat(gone.getJsonObject("effects").getJsonArray("losses").stream()
                        .map(loss -> ((JsonObject) loss).getString("principal")))
                .containsExactlyInAnyOrder("User:bob", "Group:ops");
        assertThat(access.acls()).isEmpty();
        assertThat(ask("GET", "", "", false).getInteger("total")).isZero();
    }

    @Test
    void listsRolesThatOnlyRulesName() throws Exception {
        allow("Role:writer", Operation.WRITE, ResourceKind.TOPIC, "orders");

        JsonObject role = ask("GET", "", "", false).getJsonArray("roles").getJsonObject(0);

        assertThat(role)
                .isEqualTo(new JsonObject()
                        .put("name", "writer")
                        .put("members", new JsonArray())
                        .put("acls", 1));
    }

    @Test
    void rulesAreRemovedAsTheyWereListedAndLeaveRoles() throws Exception {
        allow("User:ann", Operation.READ, ResourceKind.TOPIC, "orders");
        ask("POST", "", "{\"name\":\"analyst\",\"members\":[\"ann\"]}", false);
        RouteTable.Builder table = RouteTable.builder();
        new AclResource(access, control, people()).addTo(table);
        Route removal = table.build().routes().stream()
                .filter(each -> each.method().equals(HttpMethod.DELETE))
                .findFirst()
                .orElseThrow();

        removal.handler()
                .handle(new ApiRequest(
                        HttpMethod.DELETE,
                        "/admin/acls",
                        Map.of(),
                        Map.of("principal", "ann"),
                        Map.of("principal", caller, "client", "127.0.0.1"),
                        Buffer.buffer(),
                        CallerPermissions.INTERNAL))
                .await();

        assertThat(access.acls()).isEmpty();
        assertThat(members()).containsExactly("User:ann");
    }

    private KnownPrincipals people() {
        return new KnownPrincipals(() -> metadata.image().security().users(), List.of(), Optional.empty());
    }

    @Test
    void boundsTheMembersOfARole() {
        String members = IntStream.rangeClosed(0, Roles.MAX_MEMBERS)
                .mapToObj(number -> "\"user-" + number + "\"")
                .collect(Collectors.joining(","));

        assertThatThrownBy(() -> ask("POST", "", "{\"name\":\"analyst\",\"members\":[" + members + "]}", false))
                .hasMessageContainingAll("at most 10000 members", "analyst would have 10001", "to a group");
    }

    @Test
    void saysBeforehandWhoLocksThemselvesOut() throws Exception {
        allow("Role:chief", Operation.ALTER, ResourceKind.CLUSTER, ResourcePattern.CLUSTER_NAME);
        ask("POST", "", "{\"name\":\"chief\",\"members\":[\"ann\"]}", false);
        caller = "User:ann";

        JsonObject effects =
                ask("PATCH", "chief", "{\"remove\":[\"ann\"]}", true).getJsonObject("effects");

        assertThat(effects.getBoolean("caller_loses_admin")).isTrue();
        assertThat(effects.getBoolean("no_admin_remains")).isTrue();
        assertThat(access.roles().of("chief")).containsExactly("User:ann");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    POST   |         | {"name":"known","members":["bob"]}         | 'known' already exists
                    POST   |         | {"name":"new","members":[]}                | at least one member
                    POST   |         | {"name":"new","members":["role:known"]}    | must be a user or a group
                    POST   |         | {"name":"new","members":["User:*"]}        | Create the ACLs for User:*
                    POST   |         | {"name":"a*","members":["ann"]}            | must not contain '*'
                    PATCH  | unknown | {"add":["ann"]}                            | Role 'unknown' does not exist
                    PATCH  | known   | {"give":["ann"]}                           | Unknown field 'give'
                    DELETE | unknown | ~~                                         | Role 'unknown' does not exist
                    """)
    void refusesWhatMeansNothing(String method, String role, String body, String sentence) throws Exception {
        ask("POST", "", "{\"name\":\"known\",\"members\":[\"ann\"]}", false);

        assertThatThrownBy(() -> ask(method, role == null ? "" : role, body, false))
                .hasMessageContaining(sentence);
    }
}
