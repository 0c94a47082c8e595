package io.millrace.cli.user;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.text.Whitespace;
import io.millrace.security.access.AclAuthorizer;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Creates a user that can authenticate with SCRAM, PLAIN or over HTTP. */
@Command(name = "create", description = "Create a user and print its generated password.")
final class UserCreateCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private PasswordOption source = new PasswordOption();

    @Parameters(paramLabel = "name", description = "Name of the user.")
    private String name = "";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    UserCreateCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        Whitespace.validationError(name).ifPresent(why -> {
            throw CommandFailure.usage(why);
        });
        String password = source.password(console);
        boolean unrestricted;
        try (UserAccounts users = UserAccounts.connect(client)) {
            if (users.all().containsKey(name)) {
                throw CommandFailure.failed("User " + name
                        + " already exists. To change the password, run: millrace user password " + name);
            }
            unrestricted = users.acls(name).isEmpty();
            change.stopIfDryRun("Create user " + name + ".");
            users.setPassword(name, password);
        }
        console.printErr("Created user " + name + ".");
        source.show(console, name, password);
        if (unrestricted) {
            console.printErr(AclAuthorizer.DISABLED_NOTICE);
        }
        return ExitCode.OK;
    }
}
