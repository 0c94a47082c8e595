package io.millrace.cli.user;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes a user, which also closes the user's connections. */
@Command(name = "delete", description = "Delete a user.")
final class UserDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "name", description = "Name of the user.")
    private String name = "";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    UserDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (UserAccounts users = UserAccounts.connect(client)) {
            UserScramCredentialsDescription user = users.find(name);
            change.stopIfDryRun(
                    "Delete user " + name + ", and close its connections. Its ACLs and role memberships are kept.");
            users.delete(user);
            console.printErr("Deleted user " + name + ".");
            int rules = users.aclCount(name).orElse(0);
            if (rules > 0) {
                console.printErr("The user's ACLs and role memberships (" + rules
                        + ") were kept and will apply to a new user with the same name. List them with: millrace acl list "
                        + name);
            }
        }
        return ExitCode.OK;
    }
}
