package io.millrace.cli.topic;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.config.source.Quantity;
import io.millrace.common.config.topic.ScheduleSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates topics. */
@Command(name = "create", description = "Create one or more topics.")
final class TopicCreateCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Parameters(arity = "1..*", paramLabel = "topic", description = "Name of the topic.")
    private List<String> names = List.of();

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "n",
            description = "Number of partitions. Default: the broker's num.partitions.")
    private Optional<Integer> partitions = Optional.empty();

    @Option(
            names = {"-r", "--replication-factor"},
            paramLabel = "n",
            description = "Number of replicas per partition. Default: the broker's default.replication.factor.")
    private Optional<Short> replicationFactor = Optional.empty();

    @Option(
            names = {"-c", "--config"},
            paramLabel = "key=value",
            description = "Topic config, such as retention.ms=3d or segment.bytes=10MB. Repeatable.")
    private Map<String, String> configs = new LinkedHashMap<>();

    @Option(names = "--if-not-exists", description = "Do not fail if the topic already exists.")
    private boolean ifNotExists;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    TopicCreateCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        configs = Quantity.normalize(configs);
        // An unset variable in a script would otherwise yield a topic that accepts records and never delivers them.
        if (configs.containsKey(ScheduleSettings.TARGET_KEY) && !ScheduleSettings.isEnabled(configs)) {
            throw CommandFailure.failed(
                    "schedule.target is empty. Set it to the topic that receives the records, or omit it to create an ordinary topic.");
        }
        try (Topics topics = Topics.connect(client)) {
            List<NewTopic> wanted = names.stream()
                    .map(name -> new NewTopic(name, partitions, replicationFactor).configs(configs))
                    .toList();
            CreateTopicsResult result =
                    topics.admin().createTopics(wanted, new CreateTopicsOptions().validateOnly(change.dryRun()));
            // Report every topic that was created before the first failure ends the command.
            List<String> rejected = new ArrayList<>();
            for (String name : names) {
                try {
                    result.numPartitions(name).get();
                    report(name, result);
                } catch (ExecutionException failed) {
                    rejected.add(name);
                }
            }
            for (String name : rejected) {
                report(name, result);
            }
            change.stopIfDryRun(
                    rejected.containsAll(names) ? List.of() : TopicAlterCommand.describe(configs, List.of()));
            for (String name : names) {
                if (!rejected.contains(name)) {
                    new TopicWarningPrinter(console, topics)
                            .afterCreation(name, result.numPartitions(name).get(), configs);
                }
            }
        }
        return ExitCode.OK;
    }

    private void report(String name, CreateTopicsResult result) throws InterruptedException, ExecutionException {
        try {
            int count = result.numPartitions(name).get();
            change.addToPlan(
                    List.of("Create topic " + name + " with " + DisplayFormat.count(count, "partition") + " and "
                            + DisplayFormat.count(result.replicationFactor(name).get(), "replica") + " of each."));
            if (change.dryRun()) {
                return;
            }
            console.printlnAndFlush("Created topic " + name + " with " + DisplayFormat.count(count, "partition") + ".");
            if (names.indexOf(name) > 0 && name.matches("\\d+")) {
                console.printErr("If you meant " + name + " as the partition count, use --partitions " + name
                        + ". Run 'millrace topic delete " + name + "' to delete this topic.");
            }
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
            if (!ifNotExists) {
                throw CommandFailure.failed("Topic " + name + " already exists at " + client.bootstrap()
                        + ". Use --if-not-exists to ignore this error, or 'millrace topic alter' to change the topic.");
            }
            console.printlnAndFlush("Topic " + name + " already exists. Nothing was changed.");
        }
    }
}
