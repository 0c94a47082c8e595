package io.millrace.cli.config;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.common.config.source.Quantity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import picocli.CommandLine.Option;

/** The options that select whose configs a command uses. Confined to its command. */
final class ConfigTarget {
    private static final String CHOOSE = "Specify one of --topic, --group, --broker and --all-brokers.";

    @Option(names = "--topic", paramLabel = "topic", description = "The configs of this topic.")
    private Optional<String> topic = Optional.empty();

    @Option(names = "--group", paramLabel = "group", description = "The configs of this group.")
    private Optional<String> group = Optional.empty();

    @Option(names = "--broker", paramLabel = "id", description = "The configs of this broker.")
    private Optional<Integer> broker = Optional.empty();

    @Option(names = "--all-brokers", description = "The dynamic configs that apply to the whole cluster.")
    private boolean allBrokers;

    Optional<ConfigResource> selected() {
        List<ConfigResource> given = new ArrayList<>();
        topic.ifPresent(name -> given.add(new ConfigResource(ConfigResource.Type.TOPIC, name)));
        group.ifPresent(name -> given.add(new ConfigResource(ConfigResource.Type.GROUP, name)));
        broker.ifPresent(id -> given.add(new ConfigResource(ConfigResource.Type.BROKER, id.toString())));
        if (allBrokers) {
            given.add(new ConfigResource(ConfigResource.Type.BROKER, ""));
        }
        if (given.size() > 1) {
            throw CommandFailure.usage(CHOOSE);
        }
        return given.stream().findFirst();
    }

    ConfigResource required() {
        return selected().orElseThrow(() -> CommandFailure.usage(CHOOSE));
    }

    /** Returns the selected broker, or else the running one with the lowest ID. A request to a stopped one would time out. */
    ConfigResource runningBroker(Admin admin) throws InterruptedException, ExecutionException {
        List<Integer> running = admin.describeCluster().nodes().get().stream()
                .map(Node::id)
                .sorted()
                .toList();
        int id = running.stream()
                .filter(candidate -> broker.orElse(candidate).equals(candidate))
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed(
                        broker.map(wanted -> "Broker " + wanted + " is not running. Running brokers: " + running + ".")
                                .orElse("No broker is running.")));
        return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
    }

    /** Returns the selected resource, or a broker if there is none. */
    ConfigResource resolve(Admin admin) throws InterruptedException, ExecutionException {
        return selected().isEmpty() || broker.isPresent() ? runningBroker(admin) : required();
    }

    /** Rejects names that are neither in the table of keys nor described by the broker, which may be newer. */
    void requireKnown(Collection<String> keys, Config described) {
        ConfigTable table =
                topic.isPresent() ? ConfigTable.TOPIC : group.isPresent() ? ConfigTable.GROUP : ConfigTable.BROKER;
        List<String> errors = keys.stream()
                .filter(key -> described.get(key) == null && table.find(key).isEmpty())
                .map(table::unknownKeyMessage)
                .toList();
        if (!errors.isEmpty()) {
            throw CommandFailure.usage(errors);
        }
    }

    static Config describe(Admin admin, ConfigResource resource) throws InterruptedException, ExecutionException {
        return Objects.requireNonNull(
                admin.describeConfigs(List.of(resource), new DescribeConfigsOptions().includeSynonyms(true))
                        .all()
                        .get()
                        .get(resource));
    }

    static void alter(
            Admin admin,
            ConfigResource resource,
            Map<String, String> values,
            List<String> deleted,
            boolean validateOnly)
            throws InterruptedException, ExecutionException {
        List<AlterConfigOp> operations = new ArrayList<>();
        Quantity.normalize(values)
                .forEach((key, value) -> operations.add(new AlterConfigOp(new ConfigEntry(key, value), OpType.SET)));
        deleted.forEach(key -> operations.add(new AlterConfigOp(new ConfigEntry(key, ""), OpType.DELETE)));
        admin.incrementalAlterConfigs(
                        Map.of(resource, operations), new AlterConfigsOptions().validateOnly(validateOnly))
                .all()
                .get();
    }
}
