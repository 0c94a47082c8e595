package io.millrace.server.offline;

import io.millrace.cli.storage.Inspection;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.DuplicateLogs;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.RecoveredLogs;
import io.millrace.log.directory.StorageException;
import io.millrace.log.directory.StoredLogs;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RegisteredDirectories;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.RegisterBroker;
import io.millrace.metadata.controller.startup.LogAdoption;
import io.millrace.metadata.controller.startup.LogAdoption.FoundLog;
import io.millrace.metadata.controller.startup.StandaloneStartup;
import io.millrace.metadata.quorum.MetadataLogState;
import io.millrace.partition.UnassignedLogs;
import io.millrace.server.adoption.KafkaMetadataLog;
import io.millrace.server.bootstrap.DirectoryPlan;
import io.millrace.server.bootstrap.LocalLogs;
import io.millrace.server.bootstrap.LostLogs;
import io.millrace.server.bootstrap.RegisteredLogPreference;
import io.millrace.server.bootstrap.ReplicaLosses;
import io.millrace.server.bootstrap.TopicInventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Evaluates the decisions of {@link BrokerBootstrap} on files that were only read, and describes the results instead of carrying them
 * out. Confined to one forecast.
 */
final class StartupForecast {
    private static final UUID INCARNATION = new UUID(-1, -1);

    private final BrokerConfig config;
    private final int nodeId;
    private final boolean hasMetadata;
    private final boolean clustered;
    private final ClusterState state;
    private final List<String> steps = new ArrayList<>();
    private final Map<TopicPartition, StoredLogs.Log> used = new LinkedHashMap<>();
    private final Set<TopicPartition> unreadable = new HashSet<>();

    StartupForecast(BrokerConfig config, Optional<MetadataLogState> metadata) {
        this.config = config;
        this.nodeId = config.nodeId();
        this.hasMetadata = metadata.isPresent();
        this.clustered = metadata.filter(log -> log.last().term() > 0).isPresent();
        this.state = metadata.orElse(MetadataLogState.EMPTY).state();
    }

    static Inspection.Startup refusal(String reason) {
        return new Inspection.Startup(false, List.of(EmbeddedMessage.asSentence(reason)), List.of());
    }

    /** Takes the logs by their log directory. */
    Inspection.Startup of(DirectoryContents contents, Map<Path, StoredLogs> logs) throws IOException {
        try {
            DirectoryPlan plan =
                    DirectoryPlan.decide(contents, nodeId, primary -> RegisteredDirectories.of(state.image(), nodeId));
            Optional<String> missingMetadata = plan.missingMetadataError();
            if (missingMetadata.isPresent()) {
                return refusal(missingMetadata.get()
                        + " A broker of a cluster would instead wait for the metadata of the other brokers.");
            }
            DirectoryContents online = describeDirectories(plan);
            for (DirectoryScan directory : online.directories()) {
                if (!hasMetadata && KafkaMetadataLog.find(directory.path()).isPresent()) {
                    steps.add("A standalone broker imports Kafka's metadata from " + directory.path()
                            + ", and continues with its logs.");
                    return new Inspection.Startup(true, steps, List.of());
                }
            }
            return register(online, selectLogs(online, logs));
        } catch (StorageException refused) {
            return refusal(String.valueOf(refused.getMessage()));
        }
    }

    /** Returns the directories that would be online. */
    private DirectoryContents describeDirectories(DirectoryPlan plan) throws IOException {
        if (clustered) {
            steps.add("It joins its cluster, whose metadata may have changed since this broker stopped.");
        }
        plan.foreign().forEach((path, reason) -> steps.add(path + " stays offline, because " + reason + "."));
        plan.superseded()
                .forEach(path ->
                        steps.add("The metadata log in " + path + " is not the most recent one, and is renamed."));
        List<DirectoryScan> online = new ArrayList<>();
        for (DirectoryScan directory : plan.own().directories()) {
            Path path = directory.path();
            if (Files.exists(path) && !Files.isDirectory(path)) {
                steps.add(path + " stays offline, because it is not a directory.");
                continue;
            }
            online.add(directory);
            if (Files.isWritable(path)) {
                DirectoryContents.requireUnused(List.of(path));
                directory.surveyWal(List.of(path));
            }
            if (directory.identity().isEmpty()) {
                steps.add("It formats " + path + ".");
            } else if (!directory.stoppedCleanly()) {
                if (directory.hasWal()) {
                    steps.add("It replays the write-ahead log in " + path
                            + ", which can have records after the listed end offsets.");
                }
                steps.add("It recovers the logs in " + path + ", which can change their end offsets.");
            }
        }
        return new DirectoryContents(online);
    }

    private LocalLogs selectLogs(DirectoryContents online, Map<Path, StoredLogs> logs) {
        Map<TopicPartition, DuplicateLogs.Candidate> best = new HashMap<>();
        List<StoredLogs> stored = new ArrayList<>();
        for (DirectoryScan directory : online.directories()) {
            StoredLogs found = logs.get(directory.path());
            if (found == null) {
                continue;
            }
            stored.add(found);
            found.unreadable()
                    .forEach((name, reason) ->
                            steps.add(name + " cannot be opened: " + EmbeddedMessage.asSentence(reason)));
            unreadable.addAll(found.unreadable().keySet());
            for (StoredLogs.Log log : found.readable()) {
                DuplicateLogs.Candidate candidate = new DuplicateLogs.Candidate(
                        log.topicId(),
                        log.survey().lastRecordEpoch(),
                        log.survey().endOffset(),
                        directory.history());
                DuplicateLogs.Candidate rival = best.get(log.name());
                if (rival == null
                        || !new RegisteredLogPreference(state.image(), nodeId).prefers(log.name(), rival, candidate)) {
                    best.put(log.name(), candidate);
                    used.put(log.name(), log);
                }
                if (rival != null) {
                    steps.add(log.name() + " has two logs. It uses "
                            + Objects.requireNonNull(used.get(log.name())).directory()
                            + ", and sets the other one aside unless it is empty.");
                }
            }
        }
        Map<TopicPartition, LocalLogs.Log> readable = new HashMap<>();
        used.forEach((name, log) -> readable.put(
                name,
                new LocalLogs.Log(
                        topicIdOf(log, state.image()),
                        FileReplacement.directoryOf(log.directory()),
                        log.survey().endOffset(),
                        log.survey().sizeBytes(),
                        log.survey().lastRecordEpoch(),
                        log.survey().firstMissing())));
        return new LocalLogs(
                readable,
                unreadable::contains,
                name -> stored.stream().anyMatch(found -> found.checkpointed().test(name)));
    }

    /** A log without a topic ID gets that of the topic with its name. */
    private static TopicId topicIdOf(StoredLogs.Log log, ClusterImage image) {
        return image.topic(log.name().topic())
                .filter(topic -> log.topicId().equals(TopicId.ZERO))
                .map(TopicRegistration::id)
                .orElse(log.topicId());
    }

    private Inspection.Startup register(DirectoryContents online, LocalLogs logs) throws IOException {
        ReplicaLosses losses =
                new ReplicaLosses(config, state.image(), online, logs, TopicInventory.read(config), INCARNATION);
        String clusterId = online.clusterId().orElse(state.image().clusterId());
        Decision<List<String>> decision =
                clustered ? inCluster(online, clusterId, losses) : standalone(online, clusterId, losses);
        ClusterImage after = state.apply(decision.changes()).image();
        losses.among(state.image())
                .forEach((loss, names) -> steps.add(
                        "Records of " + DisplayFormat.names(names) + " may be lost: " + loss.description() + "."));
        if (!decision.reply().isEmpty()) {
            steps.add("It creates topics from logs that the metadata does not know: "
                    + DisplayFormat.names(decision.reply()) + ".");
        }
        Map<TopicPartition, LocalLog> local = new LinkedHashMap<>();
        used.forEach((name, log) -> local.put(
                name,
                new LocalLog(
                        name,
                        log.directory(),
                        topicIdOf(log, after),
                        log.survey().lastRecordEpoch())));
        UnassignedLogs.Rules rules = new UnassignedLogs.Rules(nodeId, name -> Optional.ofNullable(local.get(name)));
        int opened = 0;
        for (LocalLog log : local.values()) {
            if (rules.isAssigned(log, after)) {
                opened++;
            } else {
                steps.add(log.directory() + " " + rules.describeRemoval(log, after) + ".");
            }
        }
        List<String> restorable = after.deletions().restorable().values().stream()
                .map(deleted -> deleted.topic().name())
                .distinct()
                .sorted()
                .toList();
        if (!restorable.isEmpty()) {
            steps.add("It keeps the logs of deleted topics until they can no longer be restored: "
                    + DisplayFormat.names(restorable) + ".");
        }
        steps.add("It opens " + DisplayFormat.count(opened, "log") + ".");
        new LostLogs(after, nodeId, losses.missingDirectories()).error().ifPresent(error -> steps.add(error + "."));
        return new Inspection.Startup(true, steps, offlineIn(after));
    }

    private Decision<List<String>> standalone(DirectoryContents online, String clusterId, ReplicaLosses losses)
            throws StorageException {
        BrokerRegistration self = new BrokerRegistration(nodeId, List.of(), Optional.empty());
        return require(StandaloneStartup.decide(
                state, clusterId, online.stoppedCleanly(), self, found(log -> true), losses, new SecureRandom()));
    }

    private Decision<List<String>> inCluster(DirectoryContents online, String clusterId, ReplicaLosses losses)
            throws StorageException {
        Decision<List<String>> recovery = LogAdoption.recover(
                state,
                found(log -> !log.topicId().equals(TopicId.ZERO) && RecoveredLogs.awaitsTopic(log.directory())),
                nodeId);
        RegisterBroker start = new RegisterBroker(
                nodeId,
                INCARNATION,
                clusterId,
                List.of(),
                Optional.empty(),
                online.stoppedCleanly()
                        ? RegisterBroker.PreviousShutdown.CLEAN
                        : RegisterBroker.PreviousShutdown.CRASHED);
        Decision<Outcome<BrokerRegistration>> registration =
                new BrokerDecisions(config).register(state.apply(recovery.changes()), start, losses);
        require(registration.reply());
        return new Decision<>(
                Stream.concat(recovery.changes().stream(), registration.changes().stream())
                        .toList(),
                recovery.reply());
    }

    private List<FoundLog> found(Predicate<StoredLogs.Log> selected) {
        return used.values().stream()
                .filter(selected)
                .map(log -> new FoundLog(
                        topicIdOf(log, state.image()),
                        log.name().topic(),
                        log.name().partition(),
                        log.survey().lastRecordEpoch(),
                        -1))
                .toList();
    }

    private static <T> T require(Outcome<T> outcome) throws StorageException {
        if (outcome instanceof Outcome.Refused<T> refused) {
            throw new StorageException(refused.error().message());
        }
        return outcome.orElseThrow();
    }

    private List<String> offlineIn(ClusterImage image) {
        List<String> offline = new ArrayList<>();
        for (TopicRegistration topic : image.topicsByName().values()) {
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
