package io.millrace.cli.role;

import io.millrace.cli.acl.AclConversions;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.security.access.RoleMember;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Grants a role to users and groups. The role does not have to exist yet. */
@Command(
        name = "grant",
        description = {
            "Grant a role to users and groups. The role is created if it does not exist.",
            "  millrace role grant analyst ann bob group:ops"
        })
final class RoleGrantCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private RoleArguments subject = new RoleArguments();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    RoleGrantCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        List<RoleMember> members = subject.membersToAdd();
        try (Admin admin = client.admin()) {
            if (change.dryRun()) {
                KnownRoles.fetch(admin); // Fails if the broker has no authorizer.
            }
            change.stopIfDryRun(members.stream()
                    .map(member -> "Grant role " + member.role() + " to " + member.member() + ".")
                    .toList());
            admin.createAcls(members.stream()
                            .map(member -> AclConversions.of(member.toAcl()))
                            .toList())
                    .all()
                    .get();
        }
        members.forEach(member -> console.printErr(member + "."));
        return ExitCode.OK;
    }
}
