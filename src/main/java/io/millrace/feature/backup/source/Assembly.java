package io.millrace.feature.backup.source;

import static io.millrace.feature.backup.source.SnapshotListing.SECRETS;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.file.LastCompletion;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.backup.restore.Placement;
import io.millrace.feature.backup.source.BackupMessages.KeptLog;
import io.millrace.feature.backup.source.BackupMessages.Log;
import io.millrace.feature.backup.source.BackupMessages.Part;
import io.millrace.log.backup.FrozenLog;
import io.millrace.log.backup.LastLoss;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.OriginalBucket;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.MetaProperties;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.broker.RegisteredDirectories;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.log.MetadataBackupCodec;
import io.millrace.metadata.log.MetadataLogOrigin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Combines the parts of all brokers into the data directory of one standalone broker. Confined to one task of the backup lane. */
final class Assembly {
    private final BrokerContext broker;
    private final LocalSnapshots local;
    private final SnapshotCapture own;
    private final ClusterState metadata;
    private final Map<Integer, Part> parts;
    private final boolean standalone;
    private final List<Manifest.LogProgress> ends = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();
    private final Map<TopicPartition, Long> startOffsets = new HashMap<>();
    private final Map<TopicPartition, Long> firstDirtyOffsets = new HashMap<>();

    /** The broker whose copy is taken, for each directory of a kept log. */
    private final Map<String, Integer> keptSources = new HashMap<>();

    /** Where a file of the listing is: the broker, and the index in its part. */
    private record Location(int broker, int index, BackupMessages.File file) {}

    Assembly(BrokerContext broker, LocalSnapshots local, SnapshotCapture own, Map<Integer, Part> parts) {
        this.broker = broker;
        this.local = local;
        this.own = own;
        this.metadata = own.metadata();
        this.parts = parts;
        this.standalone = broker.config().cluster().isStandalone();
    }

    /** @param confirmed metadata that was current after the instant */
    Outcome<RunningBackup> run(String id, ClusterImage confirmed, boolean withSecrets, Set<String> corrupt)
            throws IOException {
        Optional<String> change = addLogs(confirmed, corrupt);
        if (change.isPresent()) {
            return Outcome.refused(Reason.NODE_NOT_AVAILABLE, change.get() + " changed at the instant of the backup.");
        }
        chooseKeptLogs();
        boolean hasSecrets = Files.exists(local.primary().resolve(SECRETS));
        if (hasSecrets && withSecrets) {
            own.snapshot().addStored(SECRETS, local.primary().resolve(SECRETS), name -> true, false);
        } else if (hasSecrets) {
            omissions.add(SnapshotListing.NO_SECRETS);
        }
        MetaProperties identity = identity();
        generateFiles(identity);
        noteOmittedRecords();
        List<Location> locations = locations();
        SnapshotListing listing = new SnapshotListing(
                id,
                // A restored broker keeps its IDs, but may lack what the original has backed up since.
                identity.clusterId() + "/" + identity.directoryId() + "/" + RollbackGaps.lastGap(metadata),
                own.timeMs(),
                standalone ? LastLoss.timeMs(local.primary()) : 0,
                ends,
                locations.stream()
                        .map(at -> new SnapshotListing.File(
                                at.file().name(),
                                at.file().sizeBytes(),
                                at.file().version(),
                                at.broker()))
                        .toList(),
                disks(),
                omissions);
        RunningBackup backup = new RunningBackup(
                listing,
                locations.stream().map(Location::index).toList(),
                Set.copyOf(parts.keySet()),
                hasSecrets && withSecrets);
        own.snapshot().coordinate(backup);
        return Outcome.done(backup);
    }

    /** Returns what has changed, unless each partition has come from exactly one replica that was in sync throughout the instant. */
    private Optional<String> addLogs(ClusterImage confirmed, Set<String> corrupt) {
        Map<Integer, Map<PartitionId, Log>> reported = new HashMap<>();
        parts.forEach((node, part) -> part.logs()
                .forEach(log ->
                        reported.computeIfAbsent(node, first -> new HashMap<>()).put(log.partition(), log)));
        for (TopicRegistration topic : metadata.image().topicsByName().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.name(), partition.partition());
                int source = SnapshotCapture.sourceOf(topic.name(), partition, corrupt);
                Log log = reported.getOrDefault(source, new HashMap<>())
                        .remove(new PartitionId(topic.id(), name.partition()));
                PartitionRegistration later = confirmed
                        .topic(topic.id())
                        .flatMap(same -> same.partition(name.partition()))
                        .orElse(partition);
                boolean stable = standalone
                        || (later.leaderEpoch() == partition.leaderEpoch()
                                && later.isr().contains(source));
                if (log == null || log.leaderEpoch() != partition.leaderEpoch() || !stable) {
                    return Optional.of("The leader of " + name);
                }
                ends.add(new Manifest.LogProgress(
                        topic.id() + "/" + name.partition(),
                        name.toString(),
                        log.endOffset(),
                        partition.uncleanEpoch()));
                startOffsets.put(name, log.startOffset());
                if (log.firstDirtyOffset() > 0) {
                    firstDirtyOffsets.put(name, log.firstDirtyOffset());
                }
            }
        }
        return reported.values().stream().allMatch(Map::isEmpty) ? Optional.empty() : Optional.of("The topics");
    }

    /** Takes the best of the replicas that were in sync when their topic was deleted. */
    private void chooseKeptLogs() {
        Comparator<KeptLog> quality = Comparator.comparing(KeptLog::intact)
                .thenComparingInt(KeptLog::lastEpoch)
                .thenComparingLong(KeptLog::endOffset);
        Map<PartitionId, Map.Entry<Integer, KeptLog>> best = new HashMap<>();
        parts.forEach((node, part) -> part.kept().stream()
                .filter(log -> standalone || wasInSync(node, log.partition()))
                .forEach(log -> best.merge(
                        log.partition(),
                        Map.entry(node, log),
                        (one, other) -> quality.compare(other.getValue(), one.getValue()) > 0 ? other : one)));
        best.values().forEach(chosen -> keptSources.put(chosen.getValue().directory(), chosen.getKey()));
        List<String> incomplete = metadata.softDeleted().values().stream()
                .filter(SoftDeletedTopic::logsKept)
                .map(SoftDeletedTopic::topic)
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(partition -> !best.containsKey(new PartitionId(topic.id(), partition.partition()))))
                .map(TopicRegistration::name)
                .sorted()
                .toList();
        if (!incomplete.isEmpty()) {
            omissions.add("the partitions of the deleted topics " + Amounts.names(incomplete)
                    + " that no running broker has in full");
        }
    }

    private boolean wasInSync(int node, PartitionId id) {
        return Optional.ofNullable(metadata.softDeleted().get(id.topicId()))
                .flatMap(deleted -> deleted.topic().partition(id.partition()))
                .filter(partition -> partition.isEligible(node))
                .isPresent();
    }

    /** That of a cluster is the same whichever broker coordinates. */
    private MetaProperties identity() throws IOException {
        if (standalone) {
            return DirectoryScan.of(local.primary())
                    .identity()
                    .orElseThrow(
                            () -> new IOException("meta.properties in " + local.primary() + " is missing or invalid"));
        }
        String clusterId = metadata.image().clusterId();
        UUID directory = UUID.nameUUIDFromBytes(clusterId.getBytes(StandardCharsets.UTF_8));
        return new MetaProperties(
                clusterId,
                Placement.firstBroker(metadata.image()),
                new TopicId(directory.getMostSignificantBits(), directory.getLeastSignificantBits()).toString());
    }

    private void generateFiles(MetaProperties identity) throws IOException {
        FrozenLog.checkpoints(startOffsets, firstDirtyOffsets).forEach(this::generate);
        ClusterState single;
        if (standalone) {
            // The backup has the logs of all directories, so its startup must not miss the others.
            var only = new RegisteredDirectories(
                    broker.nodeId(),
                    Map.of(identity.directoryId(), local.primary().toString()));
            single = metadata.apply(only.changesTo(metadata.image()));
        } else {
            generate(Placement.CLUSTER_METADATA_FILE, ByteBuffer.wrap(MetadataBackupCodec.toBytes(metadata)));
            single = Placement.onStandaloneBroker(metadata, identity.nodeId());
        }
        generate(PrimaryLogDirectory.METADATA_LOG, MetadataBackupCodec.toLogFile(single));
        generate(MetaProperties.FILE_NAME, identity.encode());
        generate(MetadataLogOrigin.RESTORED_FILE, ByteBuffer.allocate(0));
        broker.config()
                .remoteStore()
                .ifPresent(store -> generate(OriginalBucket.FILE_NAME, OriginalBucket.encode(store)));
        generate(BackupMonitor.FILE, LastCompletion.encode(own.timeMs()));
    }

    private void generate(String name, ByteBuffer content) {
        own.snapshot().add(name, local.primary(), new SnapshotFile.Generated(content));
    }

    private void noteOmittedRecords() {
        ClusterImage image = metadata.image();
        List<String> tiered = image.tiers().keySet().stream()
                .flatMap(partition -> image.topic(partition.topicId()).stream())
                .map(TopicRegistration::name)
                .distinct()
                .sorted()
                .toList();
        if (!tiered.isEmpty()) {
            omissions.add("the remote segments of " + Amounts.names(tiered)
                    + ". A restore needs the bucket, and continues tiered topics from what it has by then");
        }
        if (parts.values().stream().anyMatch(Part::hasLogsSetAside)) {
            omissions.add("the logs that are set aside");
        }
        if (image.topic(InternalTopics.TABLES).isPresent()
                && !parts.keySet().containsAll(image.brokers().keySet())) {
            omissions.add("any table files that are only on brokers which are down");
        }
    }

    /** Takes one copy of each file, and the longest of a table file. Those that can vanish come first. */
    private List<Location> locations() {
        Map<String, Location> byName = new LinkedHashMap<>();
        parts.forEach((node, part) -> {
            Set<String> kept =
                    Set.copyOf(part.kept().stream().map(KeptLog::directory).toList());
            List<BackupMessages.File> files = node == broker.nodeId() ? local.filesOf(own.snapshot()) : part.files();
            for (int index = 0; index < files.size(); index++) {
                BackupMessages.File file = files.get(index);
                if (!kept.contains(file.topLevelName()) || node.equals(keptSources.get(file.topLevelName()))) {
                    byName.merge(
                            file.name(),
                            new Location(node, index, file),
                            (one, other) ->
                                    other.file().sizeBytes() > one.file().sizeBytes() ? other : one);
                }
            }
        });
        List<Location> locations = new ArrayList<>(byName.values());
        locations.sort(Comparator.comparing(at -> !keptSources.containsKey(
                        at.file().topLevelName())
                && !List.of(SECRETS, SnapshotCapture.TABLES).contains(at.file().topLevelName())));
        return locations;
    }

    /** The target can be on only one machine, so disks of the same size count once. */
    private List<SnapshotListing.Disk> disks() {
        Map<Long, Long> reserved = new HashMap<>();
        parts.values()
                .forEach(part -> part.disks()
                        .forEach(disk -> reserved.merge(disk.totalBytes(), disk.reservedBytes(), Math::max)));
        return reserved.entrySet().stream()
                .map(disk -> new SnapshotListing.Disk(disk.getKey(), disk.getValue()))
                .toList();
    }
}
