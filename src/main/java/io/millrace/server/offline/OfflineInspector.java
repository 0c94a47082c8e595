package io.millrace.server.offline;

import io.millrace.cli.storage.Inspection;
import io.millrace.cluster.hazelcast.KnownPeersFile;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.MetaProperties;
import io.millrace.log.directory.StoredLogs;
import io.millrace.log.file.SetAsideLog;
import io.millrace.log.recovery.LogSurvey;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.broker.RegisteredDirectories;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.quorum.MetadataLogState;
import io.millrace.server.bootstrap.BrokerBootstrap;
import io.millrace.server.bootstrap.DirectoryPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the log directories of a stopped broker, without locking or changing them. Stateless. */
public final class OfflineInspector implements Inspection.Inspector {
    @Override
    public Inspection inspect(List<Path> given) throws IOException {
        DirectoryContents contents = DirectoryContents.scan(given);
        Optional<DirectoryScan> primary = DirectoryPlan.primaryOf(contents);
        Optional<MetadataLogState> metadata = Optional.empty();
        Optional<String> metadataError = Optional.empty();
        try {
            metadata =
                    primary.isPresent() ? Optional.of(readMetadata(primary.get().path())) : Optional.empty();
        } catch (IOException corrupt) {
            metadataError = Optional.of(FileErrorMessages.describe(corrupt));
        }
        ClusterImage image = metadata.orElse(MetadataLogState.EMPTY).state().image();
        int nodeId = Stream.concat(primary.stream(), contents.directories().stream())
                .flatMap(directory -> directory.identity().stream())
                .map(MetaProperties::nodeId)
                .findFirst()
                .or(() -> image.brokers().keySet().stream().min(Integer::compare))
                .orElse(BrokerConfig.defaults().nodeId());
        if (given.size() == 1 && primary.isPresent()) {
            contents = withRegistered(primary.get(), RegisteredDirectories.of(image, nodeId));
        }
        BrokerConfig config = BrokerConfig.defaults()
                .with("node.id", Integer.toString(nodeId))
                .with(
                        "log.dirs",
                        contents.directories().stream()
                                .map(directory -> directory.path().toString())
                                .collect(Collectors.joining(",")));
        Map<Path, StoredLogs> logs = new LinkedHashMap<>();
        List<Inspection.SetAside> setAside = new ArrayList<>();
        for (DirectoryScan directory : contents.directories()) {
            if (Files.isDirectory(directory.path())) {
                logs.put(
                        directory.path(),
                        StoredLogs.in(directory, topic -> BrokerBootstrap.topicConfig(config, image, topic)));
                for (SetAsideLog log : SetAsideLog.list(directory.path())) {
                    setAside.add(describe(log));
                }
            }
        }
        return new Inspection(
                contents.directories().stream().map(OfflineInspector::describe).toList(),
                logs.values().stream()
                        .flatMap(stored -> stored.readable().stream())
                        .map(OfflineInspector::describe)
                        .toList(),
                setAside,
                metadataError.isPresent()
                        ? StartupReport.refusal(metadataError.get())
                        : new StartupReport(config, metadata).of(contents, logs));
    }

    /** Only a broker of a cluster remembers its peers, which decides the advice if the log is corrupt. */
    private static MetadataLogState readMetadata(Path directory) throws IOException {
        return FileMetadataLog.read(directory, !Files.exists(directory.resolve(KnownPeersFile.FILE_NAME)));
    }

    /** A primary directory that has been moved or copied does not show where the other ones are. */
    private static DirectoryContents withRegistered(DirectoryScan primary, RegisteredDirectories registered) {
        Collection<String> paths = registered.pathsById().values();
        return paths.contains(primary.path().toString())
                ? DirectoryContents.scan(paths.stream().sorted().map(Path::of).toList())
                : new DirectoryContents(List.of(primary));
    }

    private static Inspection.Directory describe(DirectoryScan directory) {
        Optional<MetaProperties> identity = directory.identity();
        return new Inspection.Directory(
                directory.path().toString(),
                identity.map(MetaProperties::clusterId).orElse(null),
                identity.map(MetaProperties::nodeId).orElse(null),
                directory.directoryId().orElse(null),
                directory.hasMetadataLog(),
                stateOf(directory));
    }

    private static String stateOf(DirectoryScan directory) {
        if (!Files.isDirectory(directory.path())) {
            return "missing";
        }
        if (directory.identity().isEmpty()) {
            return directory.identityError().isPresent() ? "invalid meta.properties" : "not formatted";
        }
        return directory.stoppedCleanly() ? "shut down cleanly" : "not shut down cleanly";
    }

    private static Inspection.Log describe(StoredLogs.Log log) {
        LogSurvey survey = log.survey();
        return new Inspection.Log(
                log.name().topic(),
                log.name().partition(),
                log.topicId().equals(TopicId.ZERO) ? null : log.topicId().toString(),
                survey.startOffset(),
                survey.endOffset(),
                survey.segments(),
                survey.sizeBytes(),
                log.directory().toString());
    }

    private static Inspection.SetAside describe(SetAsideLog log) throws IOException {
        TopicPartition name = log.topicPartition();
        return new Inspection.SetAside(
                log.directory().toString(),
                name.topic(),
                name.partition(),
                log.sizeBytes(),
                log.setAsideMs(),
                log.reason());
    }
}
