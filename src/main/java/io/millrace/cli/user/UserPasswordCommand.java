package io.millrace.cli.user;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Changes a user's password. Clients connected with the old one must authenticate again. */
@Command(
        name = "password",
        description = "Change a user's password. By default, a new password is generated and printed.")
final class UserPasswordCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private PasswordOption source = new PasswordOption();

    @Parameters(paramLabel = "name", description = "Name of the user.")
    private String name = "";

    UserPasswordCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        String password = source.password(console);
        try (UserAccounts users = UserAccounts.connect(client)) {
            users.setPassword(users.find(name).name(), password);
        }
        console.printErr("Changed the password of " + name + ".");
        source.show(console, name, password);
        return ExitCode.OK;
    }
}
