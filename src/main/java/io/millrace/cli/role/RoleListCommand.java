package io.millrace.cli.role;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists roles and their members. */
@Command(name = "list", description = "List roles with their ACL counts and members.")
final class RoleListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    private record Role(String name, int aclCount, List<String> members) {}

    RoleListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (Admin admin = client.admin()) {
            List<Role> roles = new ArrayList<>();
            KnownRoles.fetch(admin)
                    .byName()
                    .forEach(
                            (name, role) -> roles.add(new Role(name, role.acls().size(), role.members())));
            json.printList(console, "roles", roles, this::print);
        }
        return ExitCode.OK;
    }

    private void print(List<Role> roles) {
        if (roles.isEmpty()) {
            console.printErr("No roles found. Create one with: millrace role grant ROLE USER");
            return;
        }
        Table table = new Table("role", "acls", "members");
        roles.forEach(role -> table.row(role.name(), role.aclCount(), String.join(", ", role.members())));
        table.print(console);
    }
}
