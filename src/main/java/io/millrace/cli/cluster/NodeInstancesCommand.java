package io.millrace.cli.cluster;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows or dynamically changes the number of instances that a broker's partitions are spread over. */
@Command(
        name = "instances",
        description = "Show or set partition.instances, the number of threads that own a broker's partitions.")
final class NodeInstancesCommand implements Callable<Integer> {
    private static final String INSTANCES = "partition.instances";

    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(paramLabel = "broker-id", description = "Broker ID.")
    private int node;

    @Option(names = "--set", paramLabel = "n", description = "New number of partition threads.")
    private Optional<Integer> count = Optional.empty();

    @Mixin
    private JsonOption json = new JsonOption();

    private record Instances(int broker, int count) {}

    NodeInstancesCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(node));
        try (Topics topics = Topics.connect(client)) {
            if (count.isPresent()) {
                ConfigEntry wanted = new ConfigEntry(INSTANCES, Integer.toString(count.get()));
                topics.admin()
                        .incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(wanted, OpType.SET))))
                        .all()
                        .get();
            }
            json.print(
                    console,
                    new Instances(node, instances(topics.admin(), resource)),
                    found -> console.println("Broker " + node + " uses "
                            + DisplayFormat.count(found.count(), "partition thread") + "."));
        }
        return ExitCode.OK;
    }

    private static int instances(Admin admin, ConfigResource resource) throws InterruptedException, ExecutionException {
        var configs = admin.describeConfigs(List.of(resource)).all().get();
        ConfigEntry instances = Objects.requireNonNull(configs.get(resource)).get(INSTANCES);
        if (instances == null) {
            throw CommandFailure.failed(
                    "Broker " + resource.name() + " has no partition.instances config. It is not a Millrace broker.");
        }
        return Integer.parseInt(instances.value());
    }
}
