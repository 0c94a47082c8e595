package io.millrace.cli.topic;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Topics;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.RecordAmount;
import io.millrace.common.text.Amounts;
import io.millrace.http.admin.ClusterOverview;
import io.millrace.http.deleted.DeletedTopics;
import io.millrace.metadata.controller.SoftDeleteDecisions.Restorable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes topics and all their records, after showing the plan and asking for confirmation. */
@Command(name = "delete", description = "Delete topics and all their records. Prompts for confirmation.")
final class TopicDeleteCommand implements Callable<Integer> {
    private static final String DELETED = "/admin/deleted-topics/";
    private static final String PERMANENT = "These topics and all their records will be permanently deleted:";

    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private BrokerDependents brokerDependents = new BrokerDependents();

    @Parameters(arity = "1..*", paramLabel = "topic", description = "Name of the topic.")
    private List<String> names = List.of();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Option(
            names = "--purge",
            description =
                    "Erase the records at once, so that the topics cannot be restored. Also erases topics that are already deleted.")
    private boolean purge;

    TopicDeleteCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        try (Topics topics = Topics.connect(client)) {
            if (purge) {
                purge(topics);
            } else {
                Map<String, TopicDescription> described = topics.describe(names);
                BrokerDependents.Plan reported =
                        brokerDependents.plan(client, topics.admin(), described.values(), false, change.dryRun());
                change.confirm(console, plan(topics, described, reported));
                topics.admin().deleteTopics(described.keySet()).all().get();
                for (String name : described.keySet()) {
                    console.printlnAndFlush("Deleted topic " + name + ".");
                    reported.restorable()
                            .getOrDefault(name, Optional.empty())
                            .ifPresent(restorable ->
                                    console.printErr("To undo this, run 'millrace topic restore " + name + "'."));
                }
            }
        }
        return ExitCode.OK;
    }

    private void purge(Topics topics) throws InterruptedException, ExecutionException, IOException {
        BrokerHttpClient http = brokerDependents.http(client, topics.admin());
        ClusterOverview cluster = http.get("/admin/cluster", ClusterOverview.class);
        if (!topics.admin().describeCluster().clusterId().get().equals(cluster.clusterId())) {
            throw CommandFailure.failed("The HTTP address belongs to another cluster.");
        }
        Set<String> existing = topics.admin()
                .listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        Set<String> restorable = restorable(http);
        List<String> deleted = names.stream()
                .distinct()
                .filter(name -> !existing.contains(name) || restorable.contains(name))
                .toList();
        Map<String, TopicDescription> described =
                topics.describe(names.stream().filter(existing::contains).toList());
        BrokerDependents.Plan reported =
                brokerDependents.plan(client, topics.admin(), described.values(), true, change.dryRun());
        if (reported.restorable().size() < described.size()) {
            throw CommandFailure.failed("Nothing was changed: --purge needs the HTTP API of this cluster. "
                    + String.join(" ", reported.lines()));
        }
        List<String> plan = plan(topics, described, reported);
        for (String name : deleted) {
            for (DeletedTopics.Topic topic : http.delete(
                            DELETED + BrokerHttpClient.urlEncode(name) + "?dry_run=true", DeletedTopics.class)
                    .topics()) {
                if (!plan.contains(topic.purgeWarning())) {
                    plan.add(topic.purgeWarning());
                }
            }
        }
        change.confirm(console, plan);
        // Views come first, because they are deleted with their topic.
        DependentTopics dependents = DependentTopics.find(topics.admin());
        for (String name : described.keySet().stream()
                .sorted(Comparator.comparing(one -> !dependents.isView(one)))
                .toList()) {
            http.delete("/admin/topics/" + BrokerHttpClient.urlEncode(name) + "?purge=true");
            console.printlnAndFlush("Deleted and purged topic " + name + ".");
        }
        Set<String> left = restorable(http); // The purge of a view leaves the deleted topics with its name.
        for (String name : deleted) {
            if (left.contains(name) || !existing.contains(name)) {
                http.delete(DELETED + BrokerHttpClient.urlEncode(name));
            }
            console.printlnAndFlush("Purged deleted topic " + name + ".");
        }
        remains(cluster).forEach(console::printErr);
    }

    private static Set<String> restorable(BrokerHttpClient http) throws InterruptedException, IOException {
        return http.get("/admin/deleted-topics", DeletedTopics.class).topics().stream()
                .map(DeletedTopics.Topic::name)
                .collect(Collectors.toSet());
    }

    /** States where purged records remain, and until when. */
    static List<String> remains(ClusterOverview cluster) {
        List<String> lines = new ArrayList<>(
                List.of("Running brokers erase the records within seconds, and then delete them from remote storage."));
        cluster.brokers().stream()
                .filter(broker -> Set.of("FENCED", "UNREACHABLE").contains(broker.state()))
                .forEach(broker -> lines.add(
                        "Broker " + broker.id() + " is down, and keeps its records until it rejoins the cluster."));
        lines.add("A log directory that is offline or not mounted keeps its records until a broker starts with it.");
        lines.add(
                "A log that was set aside stays if the metadata does not link it to the purge. The alert log_set_aside names it.");
        lines.add("If a topic had a table, its rows stay on disk for up to three hours after 'millrace table drop'.");
        return lines;
    }

    private List<String> plan(Topics topics, Map<String, TopicDescription> described, BrokerDependents.Plan reported)
            throws InterruptedException, ExecutionException {
        Map<String, RecordAmount> counts = new HashMap<>();
        topics.recordCounts(described.values())
                .forEach((name, offsets) -> counts.put(name, RecordAmount.ofOffsets(offsets)));
        counts.putAll(reported.records());
        DependentTopics dependents = DependentTopics.find(topics.admin());
        List<TopicDescription> withLogs = described.values().stream()
                .filter(topic -> !dependents.isView(topic.name()))
                .toList();
        List<String> plan = plan(withLogs, counts, name -> purge ? PERMANENT : heading(reported.restorable(), name));
        plan.addAll(dependents.viewPlan(described.keySet()));
        plan.addAll(dependents.schedulePlan(described.keySet()));
        plan.addAll(reported.lines());
        return plan;
    }

    static String heading(Map<String, Optional<Restorable>> restorable, String name) {
        Optional<Restorable> known = restorable.get(name);
        if (known == null) {
            return "These topics and all their records will be deleted. Whether they can be restored was not checked:";
        }
        return known.map(kept -> "These topics and all their records will be deleted. "
                        + (kept.remoteOnly()
                                ? "Only their records in remote storage can be restored, for "
                                        + Amounts.duration(kept.durationMs()) + ":"
                                : "They can be restored for " + Amounts.duration(kept.durationMs())
                                        + ", unless a broker needs their disk space:"))
                .orElse(PERMANENT);
    }

    /** Lists the topics under the headings that state what happens to them. */
    static List<String> plan(
            List<TopicDescription> topics, Map<String, RecordAmount> recordCounts, UnaryOperator<String> headings) {
        Map<String, List<String>> byHeading = new LinkedHashMap<>();
        for (TopicDescription topic : topics) {
            byHeading
                    .computeIfAbsent(headings.apply(topic.name()), heading -> new ArrayList<>(List.of(heading)))
                    .add("  " + topic.name() + ": "
                            + DisplayFormat.count(topic.partitions().size(), "partition") + ", "
                            + Optional.ofNullable(recordCounts.get(topic.name()))
                                    .map(count -> RecordAmount.describe(count.records(), count.estimated()))
                                    .orElse("an unknown number of records"));
        }
        List<String> plan = new ArrayList<>();
        byHeading.values().forEach(plan::addAll);
        return plan;
    }
}
