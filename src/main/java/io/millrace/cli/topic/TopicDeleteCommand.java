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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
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

    /**
     * The live topics to delete.
     *
     * @param topics without the views of these topics. Such a view is deleted with its topic, and only then restored with it
     * @param dependents the named views, or all views and schedule topics if the broker has not reported them
     * @param endOffsetSums by topic, a number that grows when records arrive; empty if there is no prompt
     */
    private record Deletion(
            Map<String, TopicDescription> topics,
            DependentTopics dependents,
            BrokerDependents.Plan reported,
            Map<String, Long> endOffsetSums) {
        boolean isReported() {
            return reported.restorable().size() == topics.size();
        }

        /** The ID of a topic does not cover a view that is created during the prompt. */
        List<Object> identities() {
            return List.of(
                    topics.values().stream()
                            .map(topic -> List.of(topic.topicId(), reported.planId(topic.name())))
                            .toList(),
                    dependents.viewPlan(topics.keySet()));
        }
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException, IOException {
        try (Topics topics = Topics.connect(client)) {
            if (purge) {
                purge(topics);
            } else {
                delete(topics);
            }
        }
        return ExitCode.OK;
    }

    private void delete(Topics topics) throws InterruptedException, ExecutionException, IOException {
        Deletion deletion = find(topics, names);
        confirm(topics, names, deletion, List.of());
        topics.delete(deletion.topics().values());
        for (String name : new TreeSet<>(names)) {
            console.printlnAndFlush("Deleted topic " + name + ".");
            if (deletion.reported()
                    .restorable()
                    .getOrDefault(name, Optional.empty())
                    .isPresent()) {
                console.printErr("To undo this, run 'millrace topic restore " + name + "'.");
            }
        }
    }

    private Deletion find(Topics topics, List<String> live) throws InterruptedException, ExecutionException {
        Map<String, TopicDescription> described = topics.describe(live);
        DependentTopics named = DependentTopics.among(topics.admin(), described.keySet());
        Set<String> all = Set.copyOf(live);
        described.keySet().removeIf(name -> named.isViewOf(name, all));
        BrokerDependents.Plan reported =
                brokerDependents.plan(client, topics.admin(), described.values(), purge, change.dryRun());
        Map<String, Long> ends = new HashMap<>();
        List<TopicDescription> unreported = new ArrayList<>();
        described.forEach((name, topic) -> {
            if (change.prompts() && !named.isView(name)) {
                reported.endOffsetSum(name).ifPresentOrElse(sum -> ends.put(name, sum), () -> unreported.add(topic));
            }
        });
        topics.knownOffsets(unreported, OffsetSpec.latest())
                .forEach((partition, end) -> ends.merge(partition.topic(), end, Long::sum));
        Deletion deletion = new Deletion(described, named, reported, ends);
        return deletion.isReported()
                ? deletion
                : new Deletion(described, DependentTopics.find(topics.admin()), reported, ends);
    }

    private void confirm(Topics topics, List<String> live, Deletion deletion, List<String> warnings)
            throws InterruptedException, ExecutionException, IOException {
        change.confirm(console, plan(topics, deletion, warnings));
        if (change.prompts()) {
            Deletion current = findAgain(topics, live, deletion);
            if (!current.endOffsetSums().equals(deletion.endOffsetSums())) {
                change.confirmLaterRecords(console, plan(topics, current, warnings));
                findAgain(topics, live, deletion);
            }
        }
    }

    private Deletion findAgain(Topics topics, List<String> live, Deletion confirmed)
            throws InterruptedException, ExecutionException {
        Deletion current = find(topics, live);
        if (!current.identities().equals(confirmed.identities())) {
            throw ChangeOptions.outdated("a topic of the plan, or what is deleted with it,");
        }
        return current;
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
        List<String> live =
                names.stream().distinct().filter(existing::contains).sorted().toList();
        List<String> deleted = names.stream()
                .distinct()
                .filter(name -> !existing.contains(name) || restorable.contains(name))
                .toList();
        Deletion deletion = find(topics, live);
        if (!deletion.isReported()) {
            throw CommandFailure.failed("Nothing was changed: --purge needs the HTTP API of this cluster. "
                    + String.join(" ", deletion.reported().lines()));
        }
        List<String> warnings = new ArrayList<>();
        Map<String, String> resultsByRequest = new LinkedHashMap<>();
        deletion.topics()
                .forEach((name, topic) -> resultsByRequest.put(
                        BrokerHttpClient.planned(
                                BrokerDependents.pathOf(name) + "?purge=true&id=" + topic.topicId(),
                                deletion.reported().planId(name).orElse(null)),
                        "Deleted and purged topic " + name + "."));
        for (String name : deleted) {
            // The purge of a topic includes the deleted topics with its name, but that of a view does not.
            if (!existing.contains(name) || deletion.dependents().isView(name)) {
                String path = DELETED + BrokerHttpClient.urlEncode(name);
                DeletedTopics planned = http.delete(path + "?dry_run=true", DeletedTopics.class);
                planned.topics().forEach(topic -> warnings.add(topic.purgeWarning()));
                resultsByRequest.put(
                        BrokerHttpClient.planned(path, planned.planId()), "Purged deleted topic " + name + ".");
            }
        }
        confirm(topics, live, deletion, warnings);
        for (var request : resultsByRequest.entrySet()) {
            http.delete(request.getKey());
            console.printlnAndFlush(request.getValue());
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

    private List<String> plan(Topics topics, Deletion deletion, List<String> warnings)
            throws InterruptedException, ExecutionException {
        BrokerDependents.Plan reported = deletion.reported();
        DependentTopics dependents = deletion.dependents();
        Set<String> deleted = deletion.topics().keySet();
        List<TopicDescription> withLogs = deletion.topics().values().stream()
                .filter(topic -> !dependents.isView(topic.name()))
                .toList();
        Map<String, RecordAmount> counts = new HashMap<>();
        deleted.forEach(name -> reported.records(name).ifPresent(records -> counts.put(name, records)));
        topics.recordCounts(withLogs.stream()
                        .filter(topic -> !counts.containsKey(topic.name()))
                        .toList())
                .forEach((name, offsets) -> counts.put(name, RecordAmount.ofOffsets(offsets)));
        List<String> plan = plan(withLogs, counts, name -> purge ? PERMANENT : heading(reported.restorable(), name));
        plan.addAll(dependents.viewPlan(deleted));
        if (!deletion.isReported()) {
            plan.addAll(dependents.schedulePlan(deleted));
        }
        plan.addAll(reported.lines());
        plan.addAll(warnings);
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
