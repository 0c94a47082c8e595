package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes a stopped broker that has no replicas from the cluster. */
@Command(name = "remove", description = "Remove a drained and stopped broker from the cluster.")
final class NodeRemoveCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "broker-id", description = "Broker ID.")
    private int node;

    NodeRemoveCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        try (Topics topics = Topics.connect(client)) {
            topics.admin().unregisterBroker(node).all().get();
        }
        console.printlnAndFlush("Removed broker " + node + " from the cluster.");
        return ExitCode.OK;
    }
}
