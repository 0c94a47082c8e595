package io.millrace.cli.role;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.role.KnownRoles.Role;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Roles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * Removes all members and ACLs of a role, after showing them and asking for confirmation. A later role of the same name
 * starts empty.
 */
@Command(name = "delete", description = "Delete a role, its memberships and its ACLs. Prompts for confirmation.")
final class RoleDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "role", description = "Name of the role.")
    private String typed = "";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    RoleDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        String name = RoleNames.parse(typed);
        try (Admin admin = client.admin()) {
            Role role = KnownRoles.fetch(admin).byName().get(name);
            if (role == null) {
                throw CommandFailure.failed(
                        "Role " + name + " does not exist. Run 'millrace role list' to list roles.");
            }
            change.confirm(
                    console,
                    plan(name, role),
                    "role " + name,
                    () -> Optional.ofNullable(KnownRoles.fetch(admin).byName().get(name))
                            .map(now -> List.of(Set.copyOf(now.members()), Set.copyOf(now.acls()))));
            admin.deleteAcls(filters(name)).all().get();
        }
        console.printErr("Deleted role " + name + ".");
        return ExitCode.OK;
    }

    private static List<String> plan(String name, Role role) {
        List<String> plan = new ArrayList<>();
        plan.add("Role " + name + " will be revoked from "
                + DisplayFormat.count(role.members().size(), "member")
                + (role.members().isEmpty() ? "" : " (" + DisplayFormat.names(role.members()) + ")")
                + " and deleted with its " + DisplayFormat.count(role.acls().size(), "ACL") + ":");
        role.acls().stream().map(AclEntry::toString).sorted().forEach(rule -> plan.add("  " + rule));
        return plan;
    }

    /** Uses one request, so that no member ever has the role without its ACLs. */
    private static List<AclBindingFilter> filters(String name) {
        String principal = Roles.principal(name);
        return List.of(
                new AclBindingFilter(
                        new ResourcePatternFilter(ResourceType.USER, principal, PatternType.LITERAL),
                        AccessControlEntryFilter.ANY),
                new AclBindingFilter(
                        ResourcePatternFilter.ANY,
                        new AccessControlEntryFilter(principal, null, AclOperation.ANY, AclPermissionType.ANY)));
    }
}
