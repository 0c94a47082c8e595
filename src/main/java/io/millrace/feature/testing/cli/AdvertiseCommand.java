package io.millrace.feature.testing.cli;

import io.millrace.cli.client.NodeOptions;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.feature.testing.http.AddressResource.ListenerAddress;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code testing advertise} command. */
@Command(
        name = "advertise",
        description = "Set the address that the broker advertises to Kafka clients, until it restarts.")
final class AdvertiseCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Mixin
    private JsonOption json = new JsonOption();

    @Parameters(paramLabel = "HOST:PORT", description = "The address at which clients reach the broker.")
    private String address = "";

    @Option(names = "--listener", paramLabel = "name", description = "The listener. Default: the first one.")
    private Optional<String> listener = Optional.empty();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    AdvertiseCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (change.dryRun()) {
            new TestingClient(options).requireApi();
        }
        change.stopIfDryRun("Advertise " + address + " for "
                + listener.map(name -> "listener " + name).orElse("the first listener") + ".");
        ListenerAddress result = new TestingClient(options)
                .post(
                        "/advertised-address",
                        new ListenerAddress(address, listener.orElse(null)),
                        ListenerAddress.class);
        json.print(
                console,
                result,
                set -> console.println("Listener " + set.listener() + " advertises " + set.address() + "."));
        return ExitCode.OK;
    }
}
