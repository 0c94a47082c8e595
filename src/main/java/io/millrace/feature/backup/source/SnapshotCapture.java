package io.millrace.feature.backup.source;

import static io.millrace.feature.backup.source.SnapshotListing.SECRETS;

import io.millrace.common.file.LastCompletion;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerContext;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.log.backup.FrozenLog;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.OriginalBucket;
import io.millrace.log.directory.KeptLogs;
import io.millrace.log.directory.MetaProperties;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RegisteredDirectories;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import io.millrace.metadata.log.MetadataBackupCodec;
import io.millrace.metadata.log.MetadataLogOrigin;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.OwnerPause;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Captures a standalone broker as one data directory, in the state that a crash would leave if every append had reached the disk. Confined to one thread at a time.
 */
final class SnapshotCapture {
    /** The directories of {@code --listen} and of tables in the primary log directory. */
    private static final String TABLES = "millrace.tables";

    private final BrokerContext broker;
    private final Path primary;
    private final ClusterState metadata;
    private final Snapshot snapshot;
    private final List<FrozenLog> logs = new ArrayList<>();
    private final List<Manifest.LogProgress> ends = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();

    private SnapshotCapture(BrokerContext broker, Path primary, ClusterState metadata) {
        this.broker = broker;
        this.primary = primary;
        this.metadata = metadata;
        this.snapshot = new Snapshot(broker.clock().nowMs());
    }

    /**
     * Fixes the instant. Call from a metadata command, because no log is then being created, removed or restored.
     *
     * @throws RequestRejectedException if there is no complete state to capture now
     */
    static SnapshotCapture begin(BrokerContext broker, Path primary, HostedPartitions partitions) throws IOException {
        // The state that a command gets can include changes that are not committed yet.
        ClusterState metadata = broker.resources().store().state();
        List<HostedPartition> hosted = new ArrayList<>();
        List<String> offline = new ArrayList<>();
        for (TopicRegistration topic : metadata.image().topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                partitions
                        .find(topic.id(), partition.partition())
                        .filter(found -> partition.hasLeader())
                        .ifPresentOrElse(hosted::add, () -> offline.add(topic.name() + "-" + partition.partition()));
            }
        }
        if (!offline.isEmpty()) {
            throw new RequestRejectedException(
                    ProblemCode.ILLEGAL_STATE,
                    "A backup would lack the offline partitions " + Amounts.names(offline)
                            + ". Bring them online or delete their topics. See 'millrace cluster status'.");
        }
        SnapshotCapture capture = new SnapshotCapture(broker, primary, metadata);
        try {
            if (!OwnerPause.run(hosted, () -> hosted.forEach(capture::freeze))) {
                throw new RequestRejectedException(
                        ProblemCode.RETRIABLE,
                        "A partition thread is too busy to pause. Check whether a disk is stalled.");
            }
            capture.addKeptLogs();
        } catch (IOException | RuntimeException failed) {
            capture.abort();
            throw failed;
        }
        return capture;
    }

    private void freeze(HostedPartition hosted) {
        FrozenLog log = FrozenLog.of(hosted.log());
        logs.add(log);
        int partition = log.name().partition();
        int uncleanEpoch = metadata.image()
                .topic(log.topicId())
                .flatMap(topic -> topic.partition(partition))
                .orElseThrow()
                .uncleanEpoch();
        ends.add(new Manifest.LogProgress(
                log.topicId() + "/" + partition,
                log.name().toString(),
                hosted.log().logEnd().offset(),
                uncleanEpoch));
        log.segments()
                .forEach(segment ->
                        add(segment.name(), hosted.log().directory(), new SnapshotFile.Segment(hosted, segment)));
    }

    /** Lists the logs of deleted topics, before another command can restore one. */
    private void addKeptLogs() throws IOException {
        for (KeptLogs.Entry entry : broker.resources().logs().disposal().kept().all()) {
            for (Path file : list(entry.directory())) {
                String name = file.getFileName().toString();
                if (FrozenLog.isNeeded(name)) {
                    addStored(entry.directory().getFileName() + "/" + name, file, false);
                }
            }
        }
    }

    /** Adds the remaining files, and returns the snapshot. Table files are listed after the instant, so none that it refers to is missed. */
    Snapshot finish(MetaProperties identity, boolean withSecrets) throws IOException {
        for (Path table : list(primary.resolve(TABLES))) {
            for (Path file : list(table)) {
                addStored(TABLES + "/" + table.getFileName() + "/" + file.getFileName(), file, true);
            }
        }
        if (withSecrets) {
            for (Path file : list(primary.resolve(SECRETS))) {
                addStored(SECRETS + "/" + file.getFileName(), file, false);
                snapshot.onSecretAdded();
            }
        } else if (Files.exists(primary.resolve(SECRETS))) {
            omissions.add(SnapshotListing.NO_SECRETS);
        }
        FrozenLog.otherFiles(logs).forEach(this::generate);
        // The backup has the logs of all directories, so its startup must not miss the others.
        var only = new RegisteredDirectories(broker.nodeId(), Map.of(identity.directoryId(), primary.toString()));
        generate(
                PrimaryLogDirectory.METADATA_LOG,
                MetadataBackupCodec.toLogFile(metadata.apply(only.changesTo(metadata.image()))));
        generate(MetaProperties.FILE_NAME, identity.encode());
        generate(MetadataLogOrigin.RESTORED_FILE, ByteBuffer.allocate(0));
        broker.config()
                .remoteStore()
                .ifPresent(store -> generate(OriginalBucket.FILE_NAME, OriginalBucket.encode(store)));
        generate(BackupMonitor.FILE, LastCompletion.encode(snapshot.timeMs()));
        noteOmittedRecords();
        // The files that can vanish are copied first.
        snapshot.entries().sort(Comparator.comparing(entry -> !(entry.file() instanceof SnapshotFile.Stored)));
        return snapshot;
    }

    /** A restored broker keeps its IDs, but may lack what the original has backed up since. */
    String source(MetaProperties identity) {
        return identity.clusterId() + "/" + identity.directoryId() + "/" + RollbackGaps.lastGap(metadata);
    }

    List<Manifest.LogProgress> ends() {
        return ends;
    }

    /** Describes what the broker has, and the backup lacks. */
    List<String> omissions() {
        return omissions;
    }

    private void noteOmittedRecords() {
        List<String> tiered = metadata.image().tiers().keySet().stream()
                .flatMap(partition -> metadata.image().topic(partition.topicId()).stream())
                .map(TopicRegistration::name)
                .distinct()
                .sorted()
                .toList();
        if (!tiered.isEmpty()) {
            omissions.add("the remote segments of " + Amounts.names(tiered)
                    + ". A restore needs the bucket, and continues tiered topics from what it has by then");
        }
        if (!broker.resources().logs().setAsideLogs().isEmpty()) {
            omissions.add("the logs that are set aside");
        }
    }

    void abort() {
        snapshot.close();
    }

    private void generate(String name, ByteBuffer content) {
        add(name, primary, new SnapshotFile.Generated(content));
    }

    private void addStored(String name, Path file, boolean writeOnce) throws IOException {
        if (!Files.isDirectory(file)) {
            add(name, file, SnapshotFile.Stored.of(file, writeOnce));
        }
    }

    private void add(String name, Path location, SnapshotFile file) {
        snapshot.entries().add(new Snapshot.Entry(name, location, file));
    }

    private static List<Path> list(Path directory) throws IOException {
        List<Path> children = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(directory)) {
                found.forEach(children::add);
            }
        }
        return children;
    }
}
