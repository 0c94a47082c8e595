package io.millrace.cli.token;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.http.user.ApiTokenJson.ApiTokenDescription;
import io.millrace.http.user.ApiTokenJson.NewApiToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates an API token. Only the token goes to standard output, so that a script can capture it. */
@Command(name = "create", description = "Create an API token and print it.")
final class TokenCreateCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions node = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(paramLabel = "name", description = "Name of the application that uses the token.")
    private String name = "";

    @Option(
            names = "--allow",
            required = true,
            split = ",",
            paramLabel = "operation",
            description = "Operations to allow: read, write or both.")
    private List<String> operations = new ArrayList<>();

    @Option(
            names = "--topic",
            required = true,
            split = ",",
            paramLabel = "name",
            description = "Topic, or a prefix such as 'shop.*'. Repeatable.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--group",
            split = ",",
            paramLabel = "name",
            description = "Group or queue to read with, or a prefix. Repeatable. Default: none.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--expires-in",
            paramLabel = "duration",
            description = "Lifetime, such as 15min or 90d. Default: 30d, or the broker's maximum if that is less.")
    private Optional<Duration> lifetime = Optional.empty();

    @Option(names = "--owner", paramLabel = "user", description = "User on whose behalf the token acts. Default: you.")
    private @Nullable String owner;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    TokenCreateCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        NewApiToken request = new NewApiToken(
                name,
                operations,
                topics,
                groups,
                lifetime.map(Duration::toString).orElse(null),
                owner);
        if (change.dryRun()) {
            node.httpClient().get(TokenCommand.ROUTE); // The broker cannot validate a token without creating it.
        }
        change.stopIfDryRun("Create token " + name + " that may " + String.join(" and ", operations) + " these topics: "
                + String.join(", ", topics) + ".");
        json.print(
                console, node.httpClient().post(TokenCommand.ROUTE, request, ApiTokenDescription.class), this::print);
        return ExitCode.OK;
    }

    private void print(ApiTokenDescription created) {
        console.printErr("Created token " + created.id() + " for " + created.owner() + ". It expires at "
                + TokenCommand.expiry(created) + " and cannot be shown again.");
        if (created.operations().contains("read")) {
            console.printErr(groupsMessage(created.groups()));
        }
        console.println(Objects.requireNonNull(created.token()));
        Objects.requireNonNull(created.warnings()).forEach(warning -> console.printErr("Warning: " + warning));
    }

    static String groupsMessage(List<String> groups) {
        if (groups.isEmpty()) {
            return "The token covers no group or queue. To read with one, create a token with --group NAME.";
        }
        return groups.contains("*")
                ? "Warning: The token covers all groups and queues of its owner. Its holder can commit their offsets and complete their"
                        + " jobs, so that others skip records. For a web page, create a token with --group NAME instead."
                : "The token covers these groups and queues: " + String.join(", ", groups) + ".";
    }
}
