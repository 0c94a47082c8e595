package io.millrace.feature.testing.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.text.Amounts;
import io.millrace.feature.testing.fault.FaultList;
import io.millrace.feature.testing.fault.FaultStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code testing clear-faults} command. */
@Command(name = "clear-faults", description = "Remove one fault, or all.")
final class ClearFaultsCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(paramLabel = "ID", arity = "0..1", description = "The fault to remove. Default: all.")
    private Optional<String> id = Optional.empty();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    ClearFaultsCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        TestingClient client = new TestingClient(options);
        String query = "?" + change.dryRunParameter();
        FaultList removed = id.isPresent()
                ? new FaultList(List.of(client.send(
                        "DELETE", "/faults/" + BrokerHttpClient.urlEncode(id.get()) + query, "", FaultStatus.class)))
                : client.send("DELETE", "/faults" + query, "", FaultList.class);
        json.print(
                console,
                removed,
                list -> console.println((change.dryRun() ? "Would remove " : "Removed ")
                        + Amounts.count(list.faults().size(), "fault") + "."));
        return ExitCode.OK;
    }
}
