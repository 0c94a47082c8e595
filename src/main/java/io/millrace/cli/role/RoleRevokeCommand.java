package io.millrace.cli.role;

import io.millrace.cli.acl.AclConversions;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.security.access.RoleMember;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Revokes a role from users and groups. */
@Command(
        name = "revoke",
        description = {"Revoke a role from users and groups.", "  millrace role revoke analyst ann group:ops"})
final class RoleRevokeCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private RoleArguments subject = new RoleArguments();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    RoleRevokeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        List<RoleMember> members = subject.membersToRemove();
        try (Admin admin = client.admin()) {
            Set<AclBinding> removed = new HashSet<>(
                    change.dryRun()
                            ? admin.describeAcls(AclBindingFilter.ANY).values().get()
                            : admin.deleteAcls(members.stream()
                                            .map(member -> AclConversions.of(member.toAcl())
                                                    .toFilter())
                                            .toList())
                                    .all()
                                    .get());
            List<String> revoked = members.stream()
                    .filter(member -> removed.contains(AclConversions.of(member.toAcl())))
                    .map(member -> "role " + member.role() + " from " + member.member() + ".")
                    .toList();
            if (!change.dryRun()) {
                revoked.forEach(what -> console.printErr("Revoked " + what));
            }
            List<String> without = members.stream()
                    .filter(member -> !removed.contains(AclConversions.of(member.toAcl())))
                    .map(RoleMember::member)
                    .toList();
            if (!without.isEmpty()) {
                throw CommandFailure.failed(
                        String.join(", ", without) + (change.dryRun() ? " does" : " did") + " not have the role "
                                + members.get(0).role() + ". Run 'millrace role list' to list its members.");
            }
            change.stopIfDryRun(revoked.stream().map(what -> "Revoke " + what).toList());
        }
        return ExitCode.OK;
    }
}
