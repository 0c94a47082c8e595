package io.millrace.server.bootstrap;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.Amounts;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.KafkaRollbackRepair;
import io.millrace.log.directory.StorageException;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.KafkaImported;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.log.StandaloneClusterStore;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.metadata.store.CommitOutcome;
import io.millrace.server.adoption.KafkaLeaderEpochWriter;
import io.millrace.server.adoption.KafkaMetadata;
import io.millrace.server.adoption.KafkaMetadataImport;
import io.millrace.server.adoption.KafkaMetadataLog;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports the Apache Kafka data directories that a standalone broker starts on. Kafka's metadata is read before
 * anything is written there, and imported before any log is opened. Used only during broker startup.
 */
final class KafkaDirectories {
    private static final Logger log = LoggerFactory.getLogger(KafkaDirectories.class);

    private final BrokerConfig config;
    private final Optional<KafkaMetadataLog> metadataLog;

    /**
     * The Kafka metadata, if it was read before our metadata log existed. Otherwise that log determines whether it must
     * be read.
     */
    private final Optional<KafkaMetadata> metadata;

    private KafkaDirectories(
            BrokerConfig config, Optional<KafkaMetadataLog> metadataLog, Optional<KafkaMetadata> metadata) {
        this.config = config;
        this.metadataLog = metadataLog;
        this.metadata = metadata;
    }

    /**
     * Looks for a Kafka metadata log, without modifying anything.
     *
     * @throws StorageException with a user-facing message, if the directories are unsupported, in use, or belong to
     *     another broker
     */
    static KafkaDirectories scan(BrokerConfig config) throws IOException {
        List<Path> places = candidateDirs(config);
        Optional<KafkaMetadataLog> found = Optional.empty();
        for (Path place : places) {
            found = found.isPresent() ? found : KafkaMetadataLog.find(place);
        }
        if (found.isEmpty() || StandaloneClusterStore.exists(config.primaryLogDir())) {
            return new KafkaDirectories(config, found, Optional.empty());
        }
        requireOurs(config);
        return new KafkaDirectories(config, found, Optional.of(readComplete(found.get(), config.nodeId())));
    }

    private static List<Path> candidateDirs(BrokerConfig config) {
        List<Path> places = new ArrayList<>(config.logDirs());
        config.metadataLogDir().ifPresent(own -> places.add(0, own));
        return places;
    }

    /** A running Kafka would keep writing, and another broker's directories must not be imported. */
    private static void requireOurs(BrokerConfig config) throws IOException {
        DirectoryContents.inspect(candidateDirs(config), config.nodeId());
        DirectoryContents.requireUnused(candidateDirs(config));
    }

    /** A broker of a multi-broker cluster holds only some partitions. The others would appear to exist but be empty. */
    private static KafkaMetadata readComplete(KafkaMetadataLog log, int nodeId) throws IOException {
        KafkaMetadata metadata = read(log);
        List<TopicPartition> elsewhere = metadata.partitionsNotOn(nodeId);
        if (!elsewhere.isEmpty()) {
            throw new StorageException(
                    ("Cannot import Kafka broker %s from %s: it was part of a multi-broker cluster, and %s"
                                    + " partitions, such as %s, have replicas only on other brokers. Nothing was changed. Restart"
                                    + " the Kafka brokers, move all partitions to this broker with kafka-reassign-partitions.sh,"
                                    + " and stop them again.")
                            .formatted(nodeId, log.directory(), elsewhere.size(), elsewhere.get(0)));
        }
        return metadata;
    }

    private static KafkaMetadata read(KafkaMetadataLog log) throws IOException {
        try {
            return log.read();
        } catch (CorruptRecordException e) {
            throw new StorageException(
                    "Cannot import Kafka's metadata, including topics and their configs, from " + log.directory() + ": "
                            + e.getMessage()
                            + ". Nothing was changed. Start and stop Kafka once so that it rewrites the metadata log."
                            + " Alternatively, move this directory elsewhere: topics are then discovered from their logs,"
                            + " and retain all records until you configure them.",
                    e);
        }
    }

    /** Commits the Kafka metadata that has not been imported yet. Returns false if there is none. */
    boolean importMetadata(ClusterStore store) throws IOException {
        ClusterState state = store.state();
        if (metadataLog.isEmpty() || state.imported().covers(metadataLog.get().fingerprint())) {
            return false;
        }
        requireOurs(config);
        KafkaMetadata theirs = metadata.isPresent() ? metadata.get() : readComplete(metadataLog.get(), config.nodeId());
        Decision<ImportedKafkaMetadata> decision = KafkaMetadataImport.decide(state, theirs, config.nodeId());
        AuthorizerRequirement.check(config, StartupPlan.with(state, decision.changes()));
        boolean again = !state.image().clusterId().isEmpty();
        if (again
                || !DirectoryContents.inspect(config.logDirs(), config.nodeId()).stoppedCleanly()) {
            KafkaRollbackRepair.deleteEpochCheckpoints(config.logDirs());
        }
        if (again) {
            restoreStrays(state);
        }
        if (!(store.commit(decision.changes(), state.image().version()) instanceof CommitOutcome.Committed)) {
            throw new StorageException("The metadata changed while this broker was starting. Start the broker again.");
        }
        log.info(
                "Imported Kafka's metadata from {}: {} and all configs",
                metadataLog.get().directory(),
                Amounts.count(theirs.topics().size(), "topic"));
        List<String> idle = UnusedKafkaMetadata.describe(
                decision.reply().records(),
                decision.changes(),
                config.aclsEnabled(),
                !config.delegationTokens().secretKey().isEmpty());
        if (!idle.isEmpty()) {
            log.warn("Preserved Kafka metadata that has no effect in Millrace: {}", String.join("; ", idle));
        }
        return true;
    }

    /**
     * Writes the leader epochs started since {@code before} to Kafka's metadata log, so that a rollback to Kafka works.
     * The expected state of that log is committed first; otherwise the next startup would conclude that Kafka had run.
     */
    void writeLeaderEpochs(ClusterStore store, ClusterImage before) throws IOException {
        ClusterState state = store.state();
        if (metadataLog.isEmpty() || state.imported().equals(ImportedKafkaMetadata.NONE)) {
            return;
        }
        try {
            Optional<KafkaLeaderEpochWriter> terms = KafkaLeaderEpochWriter.between(
                    metadataLog.get(), KafkaMetadataImport.topics(state.imported()), before, state.image());
            if (terms.isPresent()) {
                ImportedKafkaMetadata next = state.imported()
                        .alsoCovering(
                                metadataLog.get().fingerprint(), terms.get().stateAfter());
                store.commit(List.of(new KafkaImported(next)), state.image().version());
                terms.get().write();
            }
        } catch (CorruptRecordException | FileSystemException unusable) {
            log.warn(
                    "Cannot record the new leader epochs in Kafka's metadata log: {}. After a rollback to Kafka,"
                            + " clients may need to be restarted",
                    unusable.toString());
        }
    }

    /** If Kafka ran on the directories again, it set aside as strays the logs created here since the last import. */
    private void restoreStrays(ClusterState state) throws IOException {
        Map<TopicId, String> topics = state.image().topicsById().values().stream()
                .collect(Collectors.toMap(TopicRegistration::id, TopicRegistration::name));
        List<Path> back = KafkaRollbackRepair.restoreStrays(config.logDirs(), topics);
        if (!back.isEmpty()) {
            log.info("Restored logs that Kafka had marked as stray because it did not know their topics: {}", back);
        }
    }
}
