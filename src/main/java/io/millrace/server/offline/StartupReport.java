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
import io.millrace.log.directory.LogLifecycle;
import io.millrace.log.directory.RecoveredLogs;
import io.millrace.log.directory.StorageException;
import io.millrace.log.directory.StoredLogs;
import io.millrace.log.recovery.LogSurvey;
import io.millrace.log.wal.WalRecovery;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.broker.RegisteredDirectories;
import io.millrace.metadata.quorum.MetadataLogState;
import io.millrace.server.adoption.KafkaMetadataLog;
import io.millrace.server.bootstrap.DirectoryPlan;
import io.millrace.server.bootstrap.LocalLogs;
import io.millrace.server.bootstrap.RegisteredLogPreference;
import io.millrace.server.bootstrap.StartupPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Gives {@link StartupPlan} what a startup would find after it has loaded the logs, and describes the result. Confined to one report. */
final class StartupReport {
    private final BrokerConfig config;
    private final Optional<MetadataLogState> metadata;
    private final ClusterState state;
    private final List<String> steps = new ArrayList<>();
    private final Map<Path, Long> missingAfterReplay = new HashMap<>();

    StartupReport(BrokerConfig config, Optional<MetadataLogState> metadata) {
        this.config = config;
        this.metadata = metadata;
        this.state = metadata.orElse(MetadataLogState.EMPTY).state();
    }

    static Inspection.Startup refusal(String reason) {
        return new Inspection.Startup(false, List.of(EmbeddedMessage.asSentence(reason)), List.of());
    }

    /** Takes the logs by their log directory. */
    Inspection.Startup of(DirectoryContents contents, Map<Path, StoredLogs> logs) throws IOException {
        boolean clustered = metadata.filter(log -> log.last().term() > 0).isPresent();
        if (clustered) {
            steps.add("It joins its cluster, whose metadata may have changed since this broker stopped.");
        }
        try {
            DirectoryPlan directories = DirectoryPlan.decide(
                    contents, config.nodeId(), primary -> RegisteredDirectories.of(state.image(), config.nodeId()));
            Optional<String> missingMetadata = directories.missingMetadataError();
            if (missingMetadata.isPresent()) {
                return refusal(missingMetadata.get()
                        + " A broker of a cluster would instead wait for the metadata of the other brokers.");
            }
            List<DirectoryScan> online = describe(directories);
            for (DirectoryScan directory : online) {
                if (metadata.isEmpty()
                        && KafkaMetadataLog.find(directory.path()).isPresent()) {
                    steps.add("A standalone broker imports Kafka's metadata from " + directory.path()
                            + ", and continues with its logs.");
                    return new Inspection.Startup(true, steps, List.of());
                }
            }
            Outcome<StartupPlan> outcome =
                    StartupPlan.preview(config, clustered, state, directories.own(), select(online, logs));
            if (!(outcome instanceof Outcome.Done<StartupPlan> plan)) {
                return refusal(outcome.error().message());
            }
            steps.addAll(plan.value().describe());
            return new Inspection.Startup(true, steps, plan.value().offlinePartitions(config.nodeId()));
        } catch (StorageException refused) {
            return refusal(String.valueOf(refused.getMessage()));
        }
    }

    /** Returns the directories that would be online. */
    private List<DirectoryScan> describe(DirectoryPlan plan) throws IOException {
        plan.foreign().forEach((path, reason) -> steps.add(path + " stays offline, because " + reason + "."));
        plan.superseded()
                .forEach(path ->
                        steps.add("The metadata log in " + path + " is not the most recent one, and is renamed."));
        List<Path> paths =
                plan.own().directories().stream().map(DirectoryScan::path).toList();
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
            }
            if (Files.exists(path) && directory.hasWal()) {
                describeReplay(path, directory.surveyWal(paths));
            }
            if (directory.identity().isEmpty()) {
                steps.add("It formats " + path + ".");
            } else if (!directory.stoppedCleanly()) {
                steps.add("It recovers the logs in " + path + ", which can change their end offsets.");
            }
        }
        return online;
    }

    private void describeReplay(Path directory, WalRecovery.Unapplied unapplied) {
        steps.add("It replays the write-ahead log in " + directory
                + ", which can have records after the listed end offsets.");
        missingAfterReplay.putAll(unapplied.firstMissing());
        List<String> names = unapplied.partitions().stream()
                .map(TopicPartition::toString)
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            steps.add("It sets aside that log's records of " + DisplayFormat.names(names)
                    + ", because their segments are missing or have changed.");
        }
    }

    private LocalLogs select(List<DirectoryScan> online, Map<Path, StoredLogs> logs) {
        Map<TopicPartition, DuplicateLogs.Candidate> best = new HashMap<>();
        Map<TopicPartition, StoredLogs.Log> used = new LinkedHashMap<>();
        List<StoredLogs> stored = new ArrayList<>();
        for (DirectoryScan directory : online) {
            StoredLogs found = logs.get(directory.path());
            if (found == null) {
                continue;
            }
            stored.add(found);
            found.unreadable()
                    .forEach((name, reason) ->
                            steps.add(name + " cannot be opened: " + EmbeddedMessage.asSentence(reason)));
            for (StoredLogs.Log log : found.readable()) {
                DuplicateLogs.Candidate candidate = new DuplicateLogs.Candidate(
                        log.topicId(),
                        log.survey().lastRecordEpoch(),
                        log.survey().endOffset(),
                        directory.history());
                DuplicateLogs.Candidate rival = best.get(log.name());
                StoredLogs.Log earlier = used.get(log.name());
                if (rival == null
                        || !new RegisteredLogPreference(state.image(), config.nodeId())
                                .prefers(log.name(), rival, candidate)) {
                    best.put(log.name(), candidate);
                    used.put(log.name(), log);
                }
                if (earlier != null) {
                    steps.add(
                            earlier.equals(used.get(log.name()))
                                    ? describeChoice(earlier, log)
                                    : describeChoice(log, earlier));
                }
            }
        }
        List<LocalLog> all = new ArrayList<>();
        Map<TopicPartition, LocalLogs.Log> readable = new HashMap<>();
        used.forEach((name, log) -> {
            all.add(new LocalLog(
                    name, log.directory(), log.topicId(), log.survey().lastRecordEpoch(), LogLifecycle.State.OPEN));
            readable.put(name, contentOf(log));
        });
        for (StoredLogs found : stored) {
            all.addAll(found.others());
            found.kept().forEach(entry -> LocalLogs.addIfRestored(readable, entry, state.image()));
        }
        return new LocalLogs(
                new DirectoryContents(online).clusterId().orElse(state.image().clusterId()),
                online.stream().map(DirectoryScan::path).toList(),
                all,
                readable,
                name -> stored.stream().anyMatch(found -> found.unreadable().containsKey(name)),
                name -> stored.stream().anyMatch(found -> found.checkpointed().test(name)));
    }

    private String describeChoice(StoredLogs.Log used, StoredLogs.Log other) {
        return used.name() + " has two logs. It uses " + used.directory()
                + (state.image()
                                .deletions()
                                .isPurgeRequested(other.topicId(), other.name().topic())
                        ? ", and deletes the other one, because its topic was purged."
                        : ", and sets the other one aside unless it is empty.");
    }

    private LocalLogs.Log contentOf(StoredLogs.Log log) {
        LogSurvey survey = log.survey();
        return new LocalLogs.Log(
                log.topicId(),
                FileReplacement.directoryOf(log.directory()),
                survey.endOffset(),
                survey.sizeBytes(),
                survey.lastRecordEpoch(),
                LongStream.concat(
                                survey.firstMissing().stream(),
                                Stream.ofNullable(missingAfterReplay.get(log.directory()))
                                        .mapToLong(Long::longValue))
                        .min(),
                -1,
                !log.topicId().equals(TopicId.ZERO) && RecoveredLogs.awaitsTopic(log.directory()));
    }
}
