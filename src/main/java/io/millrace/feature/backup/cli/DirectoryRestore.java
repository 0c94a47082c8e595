package io.millrace.feature.backup.cli;

import io.millrace.cli.CommandContext;
import io.millrace.cli.restore.Restoration;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.file.FileReplacement;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.file.PrimaryLogDirectory;
import io.millrace.common.text.Amounts;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.feature.backup.restore.Expired;
import io.millrace.feature.backup.restore.Placement;
import io.millrace.feature.backup.restore.RestoredLogs;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.BackupException;
import io.millrace.log.backup.Manifest;
import io.millrace.log.backup.OlderStates;
import io.millrace.log.backup.OriginalBucket;
import io.millrace.log.backup.Progress;
import io.millrace.log.backup.Verification;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.config.RestoreHold;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.log.FileMetadataLog;
import io.millrace.metadata.log.MetadataBackupCodec;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A planned restore of a backup in a directory, which is locked against updates until it is closed. Confined to its command. */
public final class DirectoryRestore implements Restoration {
    private final CommandContext context;
    private final BrokerConfig config;
    private final BackupDirectory backup;
    private final Manifest manifest;
    private final BackupCopy copy;
    private final ClusterState original;
    private final List<Integer> brokers;
    private final List<String> plan = new ArrayList<>();

    private DirectoryRestore(
            CommandContext context,
            BrokerConfig config,
            FreeSpace.Reserve reserve,
            BackupDirectory backup,
            Restoration.Directory source)
            throws IOException {
        this.context = context;
        this.config = config;
        this.backup = backup;
        this.manifest = backup.requireManifest();
        this.copy = new BackupCopy(backup, manifest, config.logDirs(), reserve);
        OriginalBucket.requireConfigured(backup, config);
        Verification verified = Verification.of(backup, name -> true, context.clock(), context.console()::printErr);
        if (!verified.defects().isEmpty()) {
            throw new BackupException(
                    "The backup in " + backup.root() + " is corrupt: " + Amounts.names(verified.defects()) + ". "
                            + alternative(source.path().toAbsolutePath().normalize(), verified.corruptFiles()));
        }
        this.original = manifest.has(Placement.CLUSTER_METADATA_FILE)
                ? MetadataBackupCodec.of(Files.readAllBytes(backup.locate(Placement.CLUSTER_METADATA_FILE)))
                : FileMetadataLog.read(
                                FileReplacement.directoryOf(backup.locate(PrimaryLogDirectory.METADATA_LOG)), true)
                        .state();
        this.brokers = brokers(config, original.image(), source.brokers());
        describeBackup();
        describeTarget();
    }

    /** Verifies the backup, and changes nothing. */
    public static Restoration plan(
            CommandContext context, BrokerConfig config, FreeSpace.Reserve reserve, Restoration.Directory source) {
        try {
            BackupDirectory backup = open(source.path().toAbsolutePath().normalize(), source.asOf(), context);
            try {
                return new DirectoryRestore(context, config, reserve, backup, source);
            } catch (IOException | RuntimeException failed) {
                backup.close();
                throw failed;
            }
        } catch (IOException failed) {
            throw failure(failed);
        }
    }

    private static BackupDirectory open(Path root, Optional<Instant> asOf, CommandContext context) throws IOException {
        List<OlderStates.State> states = new ArrayList<>(OlderStates.in(root));
        if (states.isEmpty() && asOf.isEmpty()) {
            return BackupDirectory.openToRead(root);
        }
        try (BackupDirectory latest = BackupDirectory.openToRead(root)) {
            states.add(0, new OlderStates.State(root, latest.requireManifest().timeMs()));
        } catch (BackupException unusable) {
            if (states.isEmpty()) {
                throw unusable;
            }
            if (asOf.isEmpty()) {
                throw new BackupException(
                        unusable.getMessage() + " --as-of selects one of the states as of " + timesOf(states) + ".",
                        unusable);
            }
            context.console().printErr("Warning: Only the older states can be restored. " + unusable.getMessage());
        }
        return BackupDirectory.openToRead(states.stream()
                .filter(state -> asOf.isEmpty() || state.timeMs() <= asOf.get().toEpochMilli())
                .findFirst()
                .orElseThrow(() -> new BackupException("The backup in " + root + " has no state as of " + asOf.get()
                        + " or earlier. Its states are as of " + timesOf(states) + "."))
                .root());
    }

    /** States share unchanged files, so an older one helps only if it has its own copy of the corrupt files, or none. */
    private String alternative(Path root, Set<String> corruptFiles) throws IOException {
        for (OlderStates.State state : OlderStates.in(root)) {
            if (state.timeMs() >= manifest.timeMs()) {
                continue;
            }
            try (BackupDirectory older = BackupDirectory.openToRead(state.root())) {
                if (Verification.of(older, corruptFiles::contains, context.clock(), progress -> {})
                        .defects()
                        .isEmpty()) {
                    return "Use another backup, or the latest state that this does not affect: --as-of "
                            + Instant.ofEpochMilli(state.timeMs()) + ".";
                }
            } catch (BackupException unusable) {
                context.console().printErr("Warning: " + unusable.getMessage());
            }
        }
        return "No older state avoids this, so use another backup.";
    }

    private static String timesOf(List<OlderStates.State> states) {
        return String.join(
                ", ",
                states.stream()
                        .map(state -> Instant.ofEpochMilli(state.timeMs()).toString())
                        .toList());
    }

    /** Each restored broker is a quorum by itself, so only one broker of a cluster can be restored: the first. */
    private static List<Integer> brokers(BrokerConfig config, ClusterImage image, List<Integer> listed) {
        if (config.cluster().isStandalone()) {
            if (!listed.isEmpty()) {
                throw CommandFailure.usage("--brokers needs the configuration of a cluster, but 'cluster' is not set.");
            }
            return List.of(config.nodeId());
        }
        if (Set.copyOf(listed).size() < listed.size() || listed.stream().anyMatch(id -> id < 0)) {
            throw CommandFailure.usage("--brokers must list different node IDs, but it is " + listed + ".");
        }
        List<Integer> brokers = listed.isEmpty()
                ? Placement.presumedBrokers(image, config.cluster().bootstrapSize())
                : listed;
        if (brokers.get(0) != config.nodeId()) {
            throw CommandFailure.failed(
                    "This is broker " + config.nodeId() + ", but only one of the brokers " + brokers
                            + " is restored: broker " + brokers.get(0)
                            + ". Run the command there, and start this broker with empty"
                            + " directories. To choose the brokers, list their IDs with --brokers, beginning with the one to restore.");
        }
        return brokers;
    }

    private void describeBackup() throws IOException {
        ClusterImage image = original.image();
        long nowMs = context.clock().nowMs();
        plan.add("The backup in " + backup.root() + " is as of " + Instant.ofEpochMilli(manifest.timeMs()) + ", "
                + Amounts.duration(Math.max(0, nowMs - manifest.timeMs())) + " ago. All files match their checksums.");
        List<String> topics = image.topicsByName().keySet().stream()
                .filter(name -> !InternalTopics.contains(name))
                .sorted()
                .toList();
        plan.add("It has " + Amounts.bytes(manifest.sizeBytes()) + " from "
                + Amounts.count(image.brokers().size(), "broker")
                + " of cluster " + image.clusterId() + ": "
                + Amounts.count(image.security().users().credentials().size(), "user") + " and "
                + Amounts.count(topics.size(), "topic")
                + (topics.isEmpty() ? "." : " (" + Amounts.names(topics) + ")."));
        plan.addAll(backup.damage());
        List<OlderStates.State> older = new OlderStates(backup).list();
        if (!older.isEmpty()) {
            plan.add("--as-of selects one of its older states: " + timesOf(older) + ".");
        }
        Expired expired = new Expired(config, image, RestoredLogs.of(backup, manifest), nowMs);
        plan.add(
                expired.isEmpty()
                        ? "None of its records and committed offsets is past its retention."
                        : expired.describe() + " are past their retention. The broker keeps them for "
                                + Amounts.duration(RestoreHold.DURATION_MS)
                                + " from its start, unless you run 'millrace restore release'.");
    }

    private void describeTarget() {
        plan.add("It will be copied to "
                + Amounts.names(config.logDirs().stream()
                        .map(path -> path.toAbsolutePath().normalize().toString())
                        .toList())
                + ", for " + (config.cluster().isStandalone() ? "the standalone broker " : "broker ") + config.nodeId()
                + ".");
        if (brokers.size() > 1) {
            plan.add("Do not restore the other brokers, " + brokers.subList(1, brokers.size())
                    + ". They must start with empty directories. If they have other IDs, use --brokers.");
            plan.add(
                    original.image().brokers().size() == 1
                            ? "All topics have one replica. To replicate them, run 'millrace cluster grow' afterward."
                            : "They copy their replicas from this broker, and 'millrace cluster status' shows the progress.");
        }
        List<String> reduced = original.image().topicsByName().values().stream()
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(partition -> partition.targetReplicas().size() > brokers.size()))
                .map(TopicRegistration::name)
                .sorted()
                .toList();
        if (!reduced.isEmpty()) {
            plan.add("The replication factor is reduced to " + brokers.size() + " for " + Amounts.names(reduced) + ".");
        }
        if (manifest.has(OriginalBucket.FILE_NAME) && config.remoteStore().isPresent()) {
            plan.add("The broker does not start with the original's bucket until you delete " + OriginalBucket.FILE_NAME
                    + " in the data directory. Do that only if the original will never run again.");
        }
    }

    @Override
    public List<String> plan() {
        return plan;
    }

    @Override
    public List<String> missingRanges() {
        return List.of();
    }

    @Override
    public List<String> execute(boolean allowMissing) {
        try {
            copy.run(
                    config.cluster().isStandalone()
                            ? Placement.onStandaloneBroker(original, config.nodeId())
                            : Placement.onCluster(original, brokers, config),
                    config.nodeId(),
                    new Progress("Copied", manifest.sizeBytes(), context.clock(), context.console()::printErr));
        } catch (BackupException | FreeSpace.ExceededException | AccessDeniedException failed) {
            throw failure(failed);
        } catch (IOException failed) {
            throw CommandFailure.failed(
                    "Nothing was restored, because the copy to " + config.logDirs() + " failed: "
                            + FileErrorMessages.describe(failed) + ". To repeat it, first "
                            + FileErrorMessages.remedy(failed) + ".",
                    failed);
        }
        return List.of("Copied " + Amounts.bytes(manifest.sizeBytes()) + ", and verified the copy.");
    }

    private static CommandFailure failure(IOException failed) {
        return CommandFailure.failed(
                "Nothing was restored: " + EmbeddedMessage.asSentence(FileErrorMessages.describe(failed))
                        + (failed instanceof AccessDeniedException
                                ? " Run the command as a user who can read the backup and write the data directory, such as root."
                                : Restoration.adviceFor(failed)),
                failed);
    }

    @Override
    public void close() throws IOException {
        backup.close();
    }
}
