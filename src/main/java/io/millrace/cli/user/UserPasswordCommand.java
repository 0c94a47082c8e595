package io.millrace.cli.user;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.http.user.PasswordJson.NewPassword;
import io.millrace.http.user.PasswordJson.PasswordPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Changes a user's password according to the broker's plan. Without an HTTP address it uses the Kafka protocol, which has
 * no plan and keeps no old password.
 */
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

    @Option(
            names = "--keep-old",
            paramLabel = "duration",
            description = "Keep the old password valid for this long, such as 1h or 7d. Default: it ends at once.")
    private Optional<Duration> keepOld = Optional.empty();

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description =
                    "HTTP address of any broker, which the plan and --keep-old need. Default: that of the profile.")
    private Optional<String> http = Optional.empty();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    UserPasswordCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        boolean hasHttp = http.isPresent() || client.hasHttpAddress();
        boolean needsHttp = change.dryRun() || keepOld.isPresent();
        if (needsHttp && !hasHttp && !client.usesDefaultBootstrap()) {
            throw CommandFailure.usage("--keep-old and --dry-run use the HTTP API. Add --http with the HTTP address of "
                    + client.bootstrap() + ".");
        }
        String password = source.password(console);
        if (hasHttp || needsHttp) {
            changeOverHttp(password);
        } else {
            changeOverKafka(password);
        }
        return ExitCode.OK;
    }

    private void changeOverHttp(String password) throws InterruptedException, IOException {
        BrokerHttpClient broker = client.http(http);
        String route = PasswordClientText.route(name) + "/password";
        NewPassword request =
                new NewPassword(password, keepOld.map(Duration::toString).orElse(null));
        PasswordPlan plan = broker.post(route + "?dry_run=true", request, PasswordPlan.class);
        if (change.dryRun()) {
            source.showPlan(console, plan);
            return;
        }
        if (plan.cutOffNow().isEmpty()) {
            PasswordClientText.plan(plan).forEach(console::printErr);
        } else {
            change.confirm(console, PasswordClientText.plan(plan));
        }
        PasswordPlan done = broker.post(BrokerHttpClient.planned(route, plan.planId()), request, PasswordPlan.class);
        console.printErr("Changed the password of " + name + "."
                + (done.oldPasswordUntilMs() == null
                        ? ""
                        : " To see who still uses the old one, run: millrace user clients " + name));
        source.show(console, done, password);
    }

    private void changeOverKafka(String password) throws InterruptedException, ExecutionException {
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
        console.printErr("Changed the password of " + name + ", and closed the connections that used the old one.");
        source.show(console, name, password);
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
