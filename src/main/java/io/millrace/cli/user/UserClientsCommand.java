package io.millrace.cli.user;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.http.user.PasswordJson.PasswordClients;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows who uses a user's current password, and who still uses the old one. */
@Command(name = "clients", description = "List the clients that use a user's current or old password.")
final class UserClientsCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(paramLabel = "name", description = "Name of the user.")
    private String name = "";

    UserClientsCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        json.print(
                console,
                node.httpClient().get(PasswordClientText.route(name) + "/clients", PasswordClients.class),
                this::print);
        return ExitCode.OK;
    }

    private void print(PasswordClients found) {
        if (found.oldPasswordUntilMs() != null) {
            console.printErr(PasswordClientText.oldPassword(found.oldPasswordUntilMs()));
        }
        if (found.clients().isEmpty()) {
            console.printErr("No active client uses a password of " + name + ".");
        } else {
            PasswordClientText.table(found.clients()).forEach(console::println);
        }
        PasswordClientText.gaps(found.truncated(), found.unresponsiveBrokers()).forEach(console::printErr);
    }
}
