package io.millrace.feature.testing.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.testing.fault.FaultAction;
import io.millrace.feature.testing.fault.FaultRule;
import io.millrace.feature.testing.fault.FaultStatus;
import io.millrace.http.json.ApiJson;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code testing inject} command. */
@Command(name = "inject", description = "Inject a fault, and print its ID.")
final class InjectCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(paramLabel = "ACTION", description = "One of: ${COMPLETION-CANDIDATES}.")
    private FaultAction action = FaultAction.ERROR;

    @Option(
            names = "--api",
            paramLabel = "name",
            description = "Select requests of this API, such as Produce or HttpProduce.")
    private Optional<String> api = Optional.empty();

    @Option(names = "--topic", paramLabel = "name", description = "Select this topic.")
    private Optional<String> topic = Optional.empty();

    @Option(names = "--group", paramLabel = "id", description = "Select this group.")
    private Optional<String> group = Optional.empty();

    @Option(names = "--client-id", paramLabel = "id", description = "Select requests with this client ID.")
    private Optional<String> clientId = Optional.empty();

    @Option(names = "--transactional-id", paramLabel = "id", description = "Select this transactional ID.")
    private Optional<String> transactionalId = Optional.empty();

    @Option(
            names = "--error",
            paramLabel = "name",
            description = "The error to return, such as NOT_ENOUGH_REPLICAS, or 503 for HTTP.")
    private Optional<String> error = Optional.empty();

    @Option(names = "--delay", paramLabel = "duration", description = "How long to delay each request.")
    private Optional<Duration> delay = Optional.empty();

    @Option(names = "--times", paramLabel = "n", description = "End the fault after this many requests.")
    private Optional<Long> times = Optional.empty();

    @Option(names = "--duration", paramLabel = "duration", description = "End the fault after this time.")
    private Optional<Duration> duration = Optional.empty();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    InjectCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        FaultRule rule = new FaultRule(
                action,
                api.orElse(null),
                topic.orElse(null),
                group.orElse(null),
                clientId.orElse(null),
                transactionalId.orElse(null),
                error.orElse(null),
                delay.map(Duration::toMillis).orElse(null),
                times.orElse(null),
                duration.map(Duration::toMillis).orElse(null));
        if (change.dryRun()) {
            new TestingClient(options).requireApi();
        }
        change.stopIfDryRun("Inject this fault: " + ApiJson.text(rule));
        json.print(
                console,
                new TestingClient(options).post("/faults", rule, FaultStatus.class),
                fault -> console.println(fault.id()));
        return ExitCode.OK;
    }
}
