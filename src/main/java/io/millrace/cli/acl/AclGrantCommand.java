package io.millrace.cli.acl;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.text.Whitespace;
import io.millrace.security.access.PrincipalParser;
import io.millrace.security.access.Roles;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates an allow ACL or, with {@code --deny}, a deny ACL, which overrides any allow. */
@Command(
        name = "grant",
        description = {
            "Add an ACL that allows or denies an operation on a resource.",
            "  millrace acl grant ann read topic orders",
            "  millrace acl grant ann read group 'billing-*'"
        })
final class AclGrantCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private AclArguments subject = new AclArguments();

    @Option(names = "--deny", description = "Deny the operation instead. A deny ACL takes precedence over allow ACLs.")
    private boolean deny;

    @Option(
            names = "--host",
            paramLabel = "address",
            defaultValue = "*",
            description =
                    "Apply the ACL only to this IP address or CIDR range, such as 10.0.0.0/8. Default: all hosts.")
    private String host = "*";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    AclGrantCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        PrincipalParser.validate(subject.principal())
                .or(() -> Whitespace.validationError(subject.pattern().name()))
                .ifPresent(why -> {
                    throw CommandFailure.usage(why);
                });
        AclSyntax.requireApplicable(subject.operation(), subject.pattern().resourceType());
        AclBinding rule = new AclBinding(
                subject.pattern(),
                new AccessControlEntry(
                        subject.principal(),
                        host,
                        subject.operation(),
                        deny ? AclPermissionType.DENY : AclPermissionType.ALLOW));
        try (Admin admin = client.admin()) {
            boolean exists = change.dryRun()
                    && !admin.describeAcls(rule.toFilter()).values().get().isEmpty();
            change.stopIfDryRun((exists ? "Keep existing ACL: " : "Add ACL: ") + AclSyntax.describe(rule) + ".");
            admin.createAcls(List.of(rule)).all().get();
            console.printErr(AclSyntax.describe(rule) + ".");
            if (Roles.isRole(subject.principal())) {
                warnIfRoleEmpty(admin);
            }
        }
        return ExitCode.OK;
    }

    /** An ACL for a role without members has no effect, so a misspelled role name would go unnoticed. */
    private void warnIfRoleEmpty(Admin admin) throws InterruptedException, ExecutionException {
        AclBindingFilter members = new AclBindingFilter(
                new ResourcePatternFilter(ResourceType.USER, subject.principal(), PatternType.LITERAL),
                AccessControlEntryFilter.ANY);
        if (admin.describeAcls(members).values().get().isEmpty()) {
            String role = subject.principal().substring(Roles.principal("").length());
            console.printErr("This role has no members yet. Assign it with: millrace role grant " + role + " USER");
        }
    }
}
