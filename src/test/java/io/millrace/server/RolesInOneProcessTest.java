package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.CommandRunner;
import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** The commands about roles, and those about rules that name them. */
@TestInstance(Lifecycle.PER_CLASS)
class RolesInOneProcessTest {
    private final HttpNode broker;

    RolesInOneProcessTest(@TempDir Path home) throws Exception {
        broker = HttpNode.start(
                home,
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:ANONYMOUS");
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private String run(String... line) {
        CapturedConsole captured = new CapturedConsole("");
        CommandRunner runner = captured.runner();
        runner.run(Stream.concat(Stream.of(line), Stream.of("-b", broker.bootstrap()))
                .toArray(String[]::new));
        return captured.out() + captured.err();
    }

    @Test
    void aRoleIsGivenExplainedTakenAwayAndDeleted() {
        assertThat(run("acl", "grant", "role:analyst", "read", "topic", "orders-*"))
                .contains("Role:analyst is allowed to read topic orders-*.")
                .contains("no members yet", "millrace role grant analyst USER");
        assertThat(run("role", "grant", "analyst", "ann", "group:ops")).contains("Group:ops has the role analyst.");

        assertThat(run("acl", "grant", "role:analyst", "read", "topic", "orders-*"))
                .doesNotContain("no members yet");
        assertThat(run("role", "list")).containsPattern("analyst +1 +Group:ops, User:ann");
        assertThat(run("acl", "list", "ann")).isEqualToIgnoringNewLines("User:ann has the role analyst");
        assertThat(run("acl", "explain", "bob", "read", "topic", "orders-1", "--group", "ops"))
                .contains("Allowed: User:bob is allowed to read topic orders-1")
                .contains("Role:analyst is allowed to read topic orders-*, and Group:ops has this role");
        assertThat(run("acl", "explain", "bob", "read", "topic", "orders-1"))
                .contains("Denied: User:bob is not allowed to read");

        assertThat(run("role", "revoke", "role:analyst", "ann", "bob"))
                .contains("Revoked role analyst from User:ann.")
                .contains("User:bob did not have the role analyst.");
        assertThat(run("role", "delete", "analyst"))
                .contains("1 member (Group:ops)", "1 ACL:")
                .contains("Nothing was changed");
        assertThat(broker.http().get("/admin/roles").json().getInteger("total")).isEqualTo(1);
        assertThat(run("role", "delete", "analyst", "--yes")).contains("Deleted role analyst.");
        assertThat(run("role", "list")).contains("No roles found");
        assertThat(run("acl", "list")).contains("No ACLs found");
    }

    @Test
    void aNewUserInheritsFromADeletedOneOnlyOnRequest() {
        run("user", "create", "zoe");
        run("role", "grant", "painter", "zoe");
        run("acl", "grant", "zoe", "read", "topic", "sketches");
        assertThat(run("user", "delete", "zoe", "--keep-acls")).contains("Deleted user zoe.");
        run("user", "create", "zoe");
        assertThat(run("acl", "list", "zoe")).contains("sketches");

        assertThat(run("user", "delete", "zoe")).contains("Deleted user zoe.", "painter", "sketches");

        assertThat(run("acl", "list", "zoe")).doesNotContain("sketches");
        assertThat(run("role", "list")).doesNotContain("zoe");
    }

    @Test
    void refusesWhatCannotBeARole() {
        assertThat(run("role", "grant", "analyst", "role:other")).contains("Cannot assign a role to 'Role:other'");
        assertThat(run("role", "grant", "analyst", "user:*")).contains("Create the ACLs for User:* instead");
        assertThat(run("role", "grant", "analyst")).contains("Missing required parameter");
        assertThat(run("role", "delete", "nobody's")).contains("Role nobody's does not exist.");
        assertThat(run("acl", "grant", "ann", "all", "user", "Role:analyst", "--deny"))
                .contains("Invalid role assignment");
    }
}
