package io.millrace.server.bootstrap;

import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogLifecycle;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.startup.LogAdoption;
import io.millrace.partition.lifecycle.LogPlan;
import io.millrace.partition.lifecycle.LogPlanner;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a startup does with the metadata and with each log. {@link BrokerBootstrap} executes it, and {@code millrace inspect} prints it.
 * Immutable.
 *
 * @param before the metadata that the plan is based on
 * @param after the metadata once the broker has registered
 */
public record StartupPlan(
        StartupEvidence evidence, ClusterState before, ClusterState after, LogPlan logs, LostLogs lost) {
    /** Returns the metadata changes and the plan, or why the broker must not start. Pure. */
    static Decision<Outcome<StartupPlan>> decide(int nodeId, StartupEvidence evidence, ClusterState state) {
        Registration registration = evidence.registration();
        List<MetadataChange> changes =
                new ArrayList<>(LogAdoption.recover(state, evidence.logs().found(LocalLogs.Log::recovered), nodeId)
                        .changes());
        Decision<Outcome<Boolean>> registered = registration.decide(with(state, changes), evidence);
        if (registered.reply() instanceof Outcome.Refused<Boolean>) {
            return new Decision<>(List.of(), registered.reply().propagate());
        }
        changes.addAll(registered.changes());
        ClusterState after = with(state, changes);

        // An adopted topic gives its ID to logs that predate topic IDs.
        LocalLogs logs = evidence.logs()
                .identified(
                        after.image(),
                        (log, topic) -> state.image().topic(topic.id()).isEmpty());
        Map<TopicPartition, LocalLog> named = new HashMap<>();
        logs.all().stream().filter(LocalLog::holdsName).forEach(log -> named.put(log.name(), log));
        LogPlan plan = new LogPlanner(nodeId, after.image(), name -> Optional.ofNullable(named.get(name)))
                .plan(logs.all(), log -> registration.isUndecided(log, after));
        LostLogs lost = new LostLogs(after.image(), nodeId, evidence.losses().missingDirectories());
        return new Decision<>(changes, Outcome.done(new StartupPlan(evidence, state, after, plan, lost)));
    }

    static ClusterState with(ClusterState state, List<MetadataChange> changes) {
        return changes.isEmpty() ? state : state.apply(changes);
    }

    /** Returns the plan of a broker that is not running. Commits nothing. */
    public static Outcome<StartupPlan> preview(
            BrokerConfig config, boolean clustered, ClusterState state, DirectoryContents directories, LocalLogs logs)
            throws IOException {
        SecureRandom random = new SecureRandom();
        Registration registration = clustered
                ? new ClusterRegistration(config, random, new UUID(-1, -1), "localhost", Map::of)
                : new MetadataStartup(config, random, false, false);
        StartupEvidence evidence = StartupEvidence.weigh(config, registration, state.image(), directories, logs);
        return decide(config.nodeId(), evidence, state).reply();
    }

    /** Returns the names of the topics that are created from logs. */
    List<String> createdTopics() {
        return after.image().topicsById().values().stream()
                .filter(topic -> before.image()
                                .topic(topic.id())
                                .map(known -> known.partitions().size())
                                .orElse(0)
                        < topic.partitions().size())
                .map(TopicRegistration::name)
                .sorted()
                .toList();
    }

    /** Returns the plan in sentences. */
    public List<String> describe() {
        List<String> steps = new ArrayList<>();
        evidence.losses()
                .among(before.image())
                .forEach((loss, names) -> steps.add(
                        "Records of " + DisplayFormat.names(names) + " may be lost: " + loss.description() + "."));
        if (!createdTopics().isEmpty()) {
            steps.add("It creates topics from logs that the metadata does not know: "
                    + DisplayFormat.names(createdTopics()) + ".");
        }
        logs.changes().forEach(step -> steps.add(step.describe() + "."));
        List<String> kept = namesIn(LogLifecycle.State.KEPT)
                .map(TopicPartition::topic)
                .distinct()
                .sorted()
                .toList();
        if (!kept.isEmpty()) {
            steps.add("It keeps the logs of deleted topics until they can no longer be restored: "
                    + DisplayFormat.names(kept) + ".");
        }
        steps.add("It opens "
                + DisplayFormat.count(namesIn(LogLifecycle.State.OPEN).count(), "log") + ".");
        lost.error().ifPresent(error -> steps.add(error + "."));
        return steps;
    }

    private Stream<TopicPartition> namesIn(LogLifecycle.State next) {
        return logs.steps().stream()
                .filter(step -> step.next() == next)
                .map(step -> step.log().name());
    }

    /** Returns the partitions that stay offline until an operator acts. */
    public List<String> offlinePartitions(int nodeId) {
        Set<TopicPartition> unreadable = namesIn(LogLifecycle.State.UNREADABLE).collect(Collectors.toSet());
        List<String> offline = new ArrayList<>();
        for (TopicRegistration topic : after.image().topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.name(), partition.partition());
                if (partition.awaitsLogOf(nodeId)
                        || (unreadable.contains(name) && partition.replicas().size() == 1)) {
                    offline.add(name.toString());
                }
            }
        }
        Collections.sort(offline);
        return offline;
    }
}
