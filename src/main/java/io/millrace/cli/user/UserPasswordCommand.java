package io.millrace.cli.user;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.scram.ScramLoginModule;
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
            String user = users.find(name).name();
            try {
                users.setPassword(user, password);
            } catch (ExecutionException failed) {
                if (!(failed.getCause() instanceof SaslAuthenticationException)) {
                    throw failed;
                }
                // The broker closes the connections of the old password, which can include this one, before it
                // responds.
                logIn(user, password);
            }
        }
        console.printErr("Changed the password of " + name + ".");
        source.show(console, name, password);
        return ExitCode.OK;
    }

    /** Fails unless the password is in effect. */
    private void logIn(String user, String password) throws InterruptedException, ExecutionException {
        Map<String, Object> settings = new HashMap<>(client.properties(Map.of()));
        settings.put(
                SaslConfigs.SASL_JAAS_CONFIG,
                ScramLoginModule.class.getName() + " required username=" + quoted(user) + " password="
                        + quoted(password) + ";");
        try (Admin admin = Admin.create(settings)) {
            admin.describeCluster().clusterId().get();
        }
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
