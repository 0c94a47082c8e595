package io.millrace.cli.topic;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.Confirmation;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes topics and all their records, after showing the plan and asking for confirmation. */
@Command(name = "delete", description = "Delete topics and all their records. Prompts for confirmation.")
final class TopicDeleteCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private BrokerDependents brokerDependents = new BrokerDependents();

    @Parameters(arity = "1..*", paramLabel = "topic", description = "Name of the topic.")
    private List<String> names = List.of();

    @Option(
            names = {"-y", "--yes"},
            description = "Skip the confirmation prompt.")
    private boolean yes;

    TopicDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        try (Topics topics = Topics.connect(client)) {
            var described = topics.describe(names);
            Map<String, Long> counts = topics.recordCounts(described.values());
            List<String> stored = new ArrayList<>();
            for (String name : described.keySet()) {
                if (isKnownAsTiered(topics, name)) {
                    stored.add(name);
                }
            }
            DependentTopics dependents = DependentTopics.find(topics.admin());
            List<TopicDescription> withLogs = described.values().stream()
                    .filter(topic -> !dependents.isView(topic.name()))
                    .toList();
            List<String> plan = new ArrayList<>(withLogs.isEmpty() ? List.of() : plan(withLogs, counts, stored));
            plan.addAll(dependents.viewPlan(described.keySet()));
            plan.addAll(dependents.schedulePlan(described.keySet()));
            plan.addAll(brokerDependents.plan(client, topics.admin(), described.values()));
            Confirmation.require(console, plan, yes);
            topics.admin().deleteTopics(described.keySet()).all().get();
            described.keySet().forEach(name -> console.printlnAndFlush("Deleted topic " + name + "."));
            if (!stored.isEmpty()) {
                console.printlnAndFlush("The remote data of " + DisplayFormat.names(stored)
                        + " is retained for remote.deleted.topics.ms. Run 'millrace topic restore' to see how long it"
                        + " can be restored.");
            }
        }
        return ExitCode.OK;
    }

    /** A user who may delete a topic may not be authorized to describe its configs. */
    private static boolean isKnownAsTiered(Topics topics, String name) throws InterruptedException, ExecutionException {
        try {
            return Topics.isTiered(topics.config(name));
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof TopicAuthorizationException) {
                return false;
            }
            throw failed;
        }
    }

    static List<String> plan(List<TopicDescription> topics, Map<String, Long> recordCounts, List<String> stored) {
        List<String> plan = new ArrayList<>();
        plan.add(
                stored.isEmpty()
                        ? "These topics and all their records will be permanently deleted:"
                        : "These topics and all their records will be deleted. Only the remote data of "
                                + DisplayFormat.names(stored) + " may be restorable:");
        for (TopicDescription topic : topics) {
            plan.add(String.format(
                    Locale.ROOT,
                    "  %s: %s, %s",
                    topic.name(),
                    DisplayFormat.count(topic.partitions().size(), "partition"),
                    recordCounts.containsKey(topic.name())
                            ? DisplayFormat.count(recordCounts.get(topic.name()), "record")
                            : "an unknown number of records"));
        }
        return plan;
    }
}
