package io.millrace.node;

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
                .contains("Role:analyst may read topic orders-*.")
                .contains("Nobody has this role yet. Give it with: millrace role grant analyst USER");
        assertThat(run("role", "grant", "analyst", "ann", "group:ops")).contains("Group:ops has the role analyst.");

        assertThat(run("acl", "grant", "role:analyst", "read", "topic", "orders-*"))
                .doesNotContain("Nobody has");
        assertThat(run("role", "list")).containsPattern("analyst +1 +Group:ops, User:ann");
        assertThat(run("acl", "list", "ann")).isEqualToIgnoringNewLines("User:ann has the role analyst");
        assertThat(run("acl", "explain", "bob", "read", "topic", "orders-1", "--group", "ops"))
                .contains("Yes: User:bob may read topic orders-1")
                .contains("Role:analyst may READ topics that begin with orders-, and Group:ops has this role");
        assertThat(run("acl", "explain", "bob", "read", "topic", "orders-1")).contains("No: User:bob may not");

        assertThat(run("role", "revoke", "role:analyst", "ann", "bob"))
                .contains("Taken away: User:ann has the role analyst.")
                .contains("User:bob did not have the role analyst.");
        assertThat(run("role", "delete", "analyst"))
                .contains("1 member (Group:ops), with 1 access rule:")
                .contains("Nothing was changed");
        assertThat(broker.http().get("/admin/roles").json().getInteger("total")).isEqualTo(1);
        assertThat(run("role", "delete", "analyst", "--yes")).contains("Deleted role analyst.");
        assertThat(run("role", "list")).contains("There are no roles.");
        assertThat(run("acl", "list")).contains("There are no access rules.");
    }

    @Test
    void whatADeletedUserLeavesIsSaid() {
        run("user", "create", "zoe");
        run("role", "grant", "painter", "zoe");

        assertThat(run("user", "delete", "zoe"))
                .contains("Deleted user zoe.")
                .contains("Its access rules and roles (1) stay");
        assertThat(run("role", "revoke", "painter", "zoe")).contains("Taken away");
        run("user", "create", "zoe");
        assertThat(run("user", "delete", "zoe")).doesNotContain("stay");
    }

    @Test
    void refusesWhatCannotBeARole() {
        assertThat(run("role", "grant", "analyst", "role:other")).contains("'Role:other' can have no role");
        assertThat(run("role", "grant", "analyst", "user:*")).contains("Make the rules for User:* instead");
        assertThat(run("role", "grant", "analyst")).contains("Missing required parameter");
        assertThat(run("role", "delete", "nobody's")).contains("There is no role nobody's.");
        assertThat(run("acl", "grant", "ann", "all", "user", "Role:analyst", "--deny"))
                .contains("Somebody has a role or has not");
    }
}
