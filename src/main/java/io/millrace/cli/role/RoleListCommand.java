package io.millrace.cli.role;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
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

    RoleListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (Admin admin = client.admin()) {
            KnownRoles roles = KnownRoles.fetch(admin);
            if (roles.byName().isEmpty()) {
                console.printErr("No roles found. Create one with: millrace role grant ROLE USER");
                return ExitCode.OK;
            }
            Table table = new Table("role", "acls", "members");
            roles.byName()
                    .forEach((name, role) -> table.row(name, role.acls().size(), String.join(", ", role.members())));
            table.print(console);
        }
        return ExitCode.OK;
    }
}
