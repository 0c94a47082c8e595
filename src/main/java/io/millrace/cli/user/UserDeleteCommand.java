package io.millrace.cli.user;

import io.millrace.cli.acl.AclSyntax;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes a user, which also closes its connections, and the permissions that a new user with its name would inherit. */
@Command(name = "delete", description = "Delete a user with its ACLs and role memberships.")
final class UserDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "name", description = "Name of the user.")
    private String name = "";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Option(
            names = "--keep-acls",
            description = "Keep the ACLs and role memberships. A new user with the same name inherits them.")
    private boolean keepAcls;

    UserDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (UserAccounts users = UserAccounts.connect(client)) {
            UserScramCredentialsDescription user = users.find(name);
            List<String> acls = keepAcls
                    ? List.of()
                    : users.acls(name).orElse(List.of()).stream()
                            .map(AclSyntax::describe)
                            .sorted()
                            .toList();
            if (!acls.isEmpty() && client.authenticatesAs(name)) {
                throw CommandFailure.failed(
                        "You are connected as " + name + ", and would be disconnected before its ACLs are"
                                + " deleted. Nothing was changed. Run the command as another user, or use the console.");
            }
            change.addToPlan(List.of("Delete user " + name + ", revoke its tokens, and close its connections."));
            change.stopIfDryRun(acls.stream().map(acl -> "Remove: " + acl + ".").toList());
            users.delete(user);
            console.printErr("Deleted user " + name + ".");
            if (!acls.isEmpty()) {
                deleteAcls(users);
                acls.forEach(acl -> console.printErr("Removed: " + acl + "."));
            }
        }
        return ExitCode.OK;
    }

    /** Follows the deletion of the credentials, so that no client is connected without its DENY ACLs. */
    private void deleteAcls(UserAccounts users) throws InterruptedException {
        try {
            users.deleteAcls(name);
        } catch (ExecutionException failed) {
            throw CommandFailure.failed("The ACLs and role memberships of " + name
                    + " could not be deleted. Revoke what 'millrace acl list " + name + "' shows. Cause: "
                    + failed.getCause());
        }
    }
}
