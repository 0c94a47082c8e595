package io.millrace.cli.acl;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.security.access.PrincipalParser;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists ACLs, one per line. */
@Command(name = "list", description = "List all ACLs, or the ACLs of one principal.")
final class AclListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "principal", arity = "0..1", description = "User name, or a principal as type:name.")
    private @Nullable String who;

    @Mixin
    private JsonOption json = new JsonOption();

    AclListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        AclBindingFilter filter = new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter(
                        who == null ? null : PrincipalParser.parse(who),
                        null,
                        AclOperation.ANY,
                        AclPermissionType.ANY));
        try (Admin admin = client.admin()) {
            List<AclBinding> rules = admin.describeAcls(filter).values().get().stream()
                    .sorted(Comparator.comparing(AclSyntax::describe))
                    .toList();
            if (rules.isEmpty()) {
                console.printErr(
                        who == null
                                ? "No ACLs found. Add one with: millrace acl grant USER read topic NAME"
                                : "No ACLs found for " + PrincipalParser.parse(who)
                                        + ". Principal names are case-sensitive. Run 'millrace acl list' to list all ACLs.");
            }
            json.printList(
                    console,
                    "acls",
                    rules.stream().map(ListedAcl::of).toList(),
                    all -> rules.forEach(rule -> console.println(AclSyntax.describe(rule))));
        }
        return ExitCode.OK;
    }
}
