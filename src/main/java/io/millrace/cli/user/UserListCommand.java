package io.millrace.cli.user;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists users, one name per line. */
@Command(name = "list", description = "List users.")
final class UserListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    private record User(String name, List<String> mechanisms) {
        static User of(UserScramCredentialsDescription user) {
            return new User(
                    user.name(),
                    user.credentialInfos().stream()
                            .map(credential -> credential.mechanism().mechanismName())
                            .toList());
        }
    }

    UserListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (UserAccounts users = UserAccounts.connect(client)) {
            json.printList(
                    console,
                    "users",
                    users.all().values().stream().map(User::of).toList(),
                    all -> all.forEach(user -> console.println(user.name())));
        }
        return ExitCode.OK;
    }
}
