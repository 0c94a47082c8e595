package io.millrace.server.bootstrap;

import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogManager;
import io.millrace.log.directory.StorageException;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import io.millrace.metadata.controller.startup.LogAdoption;
import io.millrace.metadata.controller.startup.LogAdoption.FoundLog;
import io.millrace.metadata.controller.startup.StandaloneStartup;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.metadata.store.CommitOutcome;
import io.millrace.partition.UnassignedLogs;
import io.millrace.server.address.Endpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles the metadata of a standalone broker with the contents of its disks before it serves requests. */
final class MetadataStartup implements Registration {
    private static final Logger log = LoggerFactory.getLogger(MetadataStartup.class);

    private final BrokerConfig config;
    private final ClusterStore store;
    private final RandomGenerator random;
    private final boolean tookOver;
    private final boolean newMetadata;
    private final UUID incarnation;

    /**
     * Prepares the registration of a new process.
     *
     * @param tookOver whether Kafka metadata was just imported, which started a new leader epoch on every partition
     * @param newMetadata whether the metadata log was empty when it was opened
     */
    MetadataStartup(
            BrokerConfig config, ClusterStore store, RandomGenerator random, boolean tookOver, boolean newMetadata) {
        this.config = config;
        this.store = store;
        this.random = random;
        this.tookOver = tookOver;
        this.newMetadata = newMetadata;
        this.incarnation = new UUID(random.nextLong(), random.nextLong());
    }

    @Override
    public UUID incarnation() {
        return incarnation;
    }

    /** Also records the feature level, so that an older version rejects the directories before their logs change. */
    @Override
    public Optional<String> admit(DirectoryContents contents) throws IOException {
        ClusterImage image = store.state().image();
        Optional<String> clusterId =
                contents.clusterId().or(() -> Optional.of(image.clusterId()).filter(id -> !id.isEmpty()));
        Optional<String> rejection = StandaloneStartup.rejection(image, clusterId.orElse(""), config.nodeId());
        if (rejection.isPresent()) {
            throw new StorageException(rejection.get());
        }
        boolean newInstallation =
                newMetadata && contents.directories().stream().noneMatch(DirectoryScan::usedByMillrace);
        commit(new Decision<>(FeatureLevelDecisions.atStandaloneStart(store.state(), newInstallation), List.of()));
        return clusterId.or(config.cluster()::initialId);
    }

    /** A standalone broker misses no deletion, so a log belongs to the topic with its name. */
    @Override
    public void identify(LogManager logs) throws IOException {
        StrayLogs.identify(logs, store.state().image(), (local, topic) -> true);
    }

    /** Also commits the cluster ID, and the topics that are found on disk. */
    @Override
    public void register(LogManager logs, DirectoryContents contents, ReplicaLoss.Lookup losses) throws IOException {
        // Before the deletions whose logs are not loaded are forgotten.
        new UnassignedLogs(config.nodeId(), logs.disposal())
                .removeKept(id -> true, store.state().image());
        List<FoundLog> found =
                logs.logs().stream().map(MetadataStartup::describe).toList();
        if (tookOver) {
            leaveStrays(found);
        }
        boolean inOrder = tookOver || logs.stoppedCleanly();
        Outcome<Decision<List<String>>> outcome = StandaloneStartup.decide(
                store.state(), logs.clusterId(), inOrder, registration(), found, losses, random);
        if (outcome instanceof Outcome.Refused<Decision<List<String>>> refused) {
            throw new StorageException(refused.error().message());
        }
        Decision<List<String>> decision = outcome.orElseThrow();
        commit(decision);
        identify(logs); // The adopted topics.
        if (!tookOver) {
            removeStrays(logs);
        }
        if (!decision.reply().isEmpty()) {
            log.warn(
                    "Imported topics that were found on disk but not in the metadata: {}. Their configs are"
                            + " unknown, so they retain all records. Set their retention with 'millrace topic alter'. If"
                            + " they come from a Kafka broker whose server.properties sets metadata.log.dir, restart with"
                            + " that config",
                    decision.reply());
        }
    }

    /** Finishes the topic deletions that a crash interrupted. Logs that Kafka may have left behind are left to the operator. */
    private void removeStrays(LogManager logs) throws IOException {
        ClusterState state = store.state();
        Predicate<LocalLog> leftByKafka = local -> !state.imported().equals(ImportedKafkaMetadata.NONE)
                && state.image().deletions().awaitsErasure(local.topicId(), config.nodeId());
        // An unreadable log could not be adopted. It stays offline until it is repaired.
        Predicate<LocalLog> notAdopted = local ->
                logs.isUnreadable(local.name()) && !state.deletedTopics().containsKey(local.topicId());
        StrayLogs.remove(
                config.nodeId(), logs, state.image(), leftByKafka.or(notAdopted).negate());
        List<Path> left = logs.disposal().all().stream()
                .filter(leftByKafka)
                .map(LocalLog::directory)
                .sorted()
                .toList();
        if (!left.isEmpty()) {
            log.warn(
                    "These logs of deleted topics still use disk space, and can be removed while this broker is stopped: {}",
                    left);
        }
    }

    private void leaveStrays(List<FoundLog> found) throws StorageException, IOException {
        Decision<List<String>> strays = LogAdoption.leaveStrays(store.state(), found, config.nodeId());
        commit(strays);
        if (!strays.reply().isEmpty()) {
            log.warn(
                    "Ignoring the logs of topics that were deleted in Kafka: {}. Their directories can be removed",
                    strays.reply());
        }
    }

    private void commit(Decision<List<String>> decision) throws IOException {
        if (decision.changes().isEmpty()) {
            return;
        }
        CommitOutcome outcome;
        try {
            outcome = store.commit(decision.changes(), store.state().image().version());
        } catch (IOException failed) {
            throw new StorageException(
                    "Cannot write the metadata log in " + config.primaryLogDir() + ": "
                            + FileErrorMessages.describe(failed)
                            + ". Free up space or repair the disk, and start the broker again.",
                    failed);
        }
        if (!(outcome instanceof CommitOutcome.Committed)) {
            throw new StorageException("The metadata changed while this broker was starting. Start the broker again.");
        }
    }

    static FoundLog describe(PartitionLog found) {
        return new FoundLog(
                found.topicId(),
                found.topicPartition().topic(),
                found.topicPartition().partition(),
                found.latestLeaderEpoch(),
                found.highestProducerId());
    }

    private BrokerRegistration registration() {
        return new BrokerRegistration(
                config.nodeId(),
                incarnation,
                0,
                Endpoints.standalone(config),
                config.rack(),
                BrokerRegistration.State.ACTIVE,
                false);
    }
}
