package io.millrace.feature.tiering.cli;

import io.millrace.cli.restore.Restoration;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.RemoteStoreConfig;
import io.millrace.common.file.FreeSpace;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.coordinator.restore.Correction;
import io.millrace.feature.tiering.restore.RestorePlan;
import io.millrace.feature.tiering.restore.RestorePlan.Source;
import io.millrace.feature.tiering.restore.StoredCluster;
import io.millrace.feature.tiering.runtime.ClaimFiles;
import io.millrace.log.backup.BackupLocations;
import io.millrace.log.directory.RestoreDirectories;
import io.millrace.log.directory.RestoreLayout;
import io.millrace.metadata.topic.ScheduleTopics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Implements the steps of the restore command for one broker. Confined to one thread. */
public final class BrokerRestore implements Restoration {
    private final BrokerConfig config;
    private final StoredCluster cluster;
    private final RestorePlan restorePlan;
    private final RestoreLayout layout;
    private final List<Correction.ForTopic> corrections;

    private BrokerRestore(
            BrokerConfig config,
            StoredCluster cluster,
            RestorePlan restorePlan,
            RestoreLayout layout,
            List<Correction.ForTopic> corrections) {
        this.corrections = corrections;
        this.config = config;
        this.cluster = cluster;
        this.restorePlan = restorePlan;
        this.layout = layout;
    }

    /** Determines what remote storage holds for the configured broker. */
    public static BrokerRestore plan(
            BrokerConfig config,
            FreeSpace.Reserve reserve,
            Map<String, String> environment,
            String id,
            List<Correction.ForTopic> corrections,
            Clock clock) {
        RemoteStoreConfig remote = config.remoteStore()
                .orElseThrow(() -> CommandFailure.usage(
                        "Remote storage is not configured. To restore a backup in a directory, use --from. Otherwise use the broker's original configuration, including"
                                + " remote.log.storage.system.enable=true and remote.store.bucket."));
        StoredCluster cluster = open(remote, environment, clock);
        try {
            for (Path directory : config.logDirs()) {
                BackupLocations.requireNoBackup(directory);
            }
            new RestoreDirectories(config.logDirs()).requireEmpty();
            RestorePlan plan = cluster.plan(id, config.nodeId());
            return new BrokerRestore(config, cluster, plan, plan.layOut(config.logDirs(), reserve), corrections);
        } catch (IOException refused) {
            cluster.close();
            throw failure(refused);
        }
    }

    private static StoredCluster open(RemoteStoreConfig remote, Map<String, String> environment, Clock clock) {
        try {
            return new StoredCluster(remote, environment, clock);
        } catch (IOException unusable) {
            throw failure(unusable);
        }
    }

    private static CommandFailure failure(IOException refused) {
        return CommandFailure.failed(
                EmbeddedMessage.asSentence(FileErrorMessages.describe(refused)) + Restoration.adviceFor(refused),
                refused);
    }

    @Override
    public List<String> plan() {
        List<Integer> nodes =
                restorePlan.state().image().brokers().keySet().stream().sorted().toList();
        List<String> plan = new ArrayList<>();
        plan.add("Cluster " + restorePlan.state().image().clusterId() + " will be restored to its state at "
                + restorePlan.backedUpAt() + " from " + cluster.address() + ". This is broker " + restorePlan.nodeId()
                + ", with log directories " + config.logDirs() + ".");
        describeSource(
                plan, "Served from remote storage, without the newest records that were not uploaded", Source.STORE);
        describeSource(
                plan, "Downloaded to disk, " + DisplayFormat.bytes((double) restorePlan.downloadBytes()), Source.COPY);
        describeSource(plan, "Empty, because they have no data in remote storage", Source.NOWHERE);
        lostSchedules().ifPresent(plan::add);
        if (nodes.size() > 1) {
            plan.add("The cluster has brokers " + nodes
                    + ". Restore a majority of them before you start the first one. The others can then start with"
                    + " empty log directories.");
        }
        if (!restorePlan.scarce().isEmpty()) {
            plan.add("Restore every broker that has a replica of " + DisplayFormat.names(restorePlan.scarce())
                    + ". These topics have so few replicas that a partition may be empty if a broker is skipped.");
        }
        return plan;
    }

    /** Returns a warning if this broker has schedule topics, whose records are never backed up. */
    private Optional<String> lostSchedules() {
        List<String> topics = restorePlan.topics(Source.NOWHERE).stream()
                .filter(topic -> !ScheduleTopics.targetOf(restorePlan.state().image(), topic)
                        .isEmpty())
                .toList();
        return topics.isEmpty()
                ? Optional.empty()
                : Optional.of("Schedule topics are not in the bucket. Any pending or repeating records of "
                        + DisplayFormat.names(topics) + " are lost. Produce them again after the restore.");
    }

    private void describeSource(List<String> plan, String what, Source source) {
        List<String> topics = restorePlan.topics(source);
        if (!topics.isEmpty()) {
            plan.add(what + ": " + DisplayFormat.names(topics) + ".");
        }
    }

    @Override
    public List<String> missingRanges() {
        return restorePlan.missing();
    }

    @Override
    public List<String> execute(boolean allowMissing) {
        try {
            List<String> defects = cluster.restore(restorePlan, layout, corrections, allowMissing);
            List<String> result = defects.isEmpty() && restorePlan.missing().isEmpty()
                    ? List.of("Verified: the checksums, sizes and end offsets of " + count(Source.COPY)
                            + " on the disk, and the presence and size of every segment of " + count(Source.STORE)
                            + " in tiered storage.")
                    : Stream.concat(
                                    defects.stream(),
                                    Stream.of("The restore is incomplete: the records listed above are missing."))
                            .toList();
            List<String> lines = new ArrayList<>(result);
            lostSchedules().ifPresent(lines::add);
            lines.add(
                    "The broker will upload nothing to the bucket, and delete nothing from it. If the original will never run again, or uses another bucket, delete "
                            + new ClaimFiles(config.primaryLogDir()).cloneMarker() + ".");
            return lines;
        } catch (IOException failed) {
            throw failure(failed);
        }
    }

    private String count(Source source) {
        return DisplayFormat.count(
                restorePlan.logs().stream()
                        .filter(log -> log.source() == source)
                        .count(),
                "partition");
    }

    @Override
    public void close() {
        cluster.close();
    }
}
