package io.millrace.cli.acl;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Removes the matching allow or deny ACLs, for all hosts. */
@Command(
        name = "revoke",
        description = {
            "Remove the ACLs that exactly match a principal, operation and resource.",
            "  millrace acl revoke ann read topic orders"
        })
final class AclRevokeCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private AclArguments subject = new AclArguments();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    AclRevokeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        AclBindingFilter filter = new AclBindingFilter(
                subject.pattern().toFilter(),
                new AccessControlEntryFilter(subject.principal(), null, subject.operation(), AclPermissionType.ANY));
        try (Admin admin = client.admin()) {
            Collection<AclBinding> removed = change.dryRun()
                    ? admin.describeAcls(filter).values().get()
                    : admin.deleteAcls(List.of(filter)).all().get();
            if (removed.isEmpty()) {
                throw CommandFailure.failed(
                        "No matching ACL found. Nothing was removed. Run 'millrace acl list' to list all ACLs.");
            }
            change.stopIfDryRun(removed.stream()
                    .map(rule -> "Remove ACL: " + AclSyntax.describe(rule) + ".")
                    .toList());
            removed.forEach(rule -> console.printErr("Removed ACL: " + AclSyntax.describe(rule) + "."));
        }
        return ExitCode.OK;
    }
}
