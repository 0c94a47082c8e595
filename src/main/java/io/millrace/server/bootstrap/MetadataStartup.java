package io.millrace.server.bootstrap;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogLifecycle;
import io.millrace.log.directory.StorageException;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.metadata.controller.startup.LogAdoption;
import io.millrace.metadata.controller.startup.LogAdoption.FoundLog;
import io.millrace.metadata.controller.startup.StandaloneStartup;
import io.millrace.metadata.imported.ImportedKafkaMetadata;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.metadata.store.CommitOutcome;
import io.millrace.partition.lifecycle.LogPlan;
import io.millrace.server.address.Endpoints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles the metadata of a standalone broker with the contents of its disks before it serves requests. */
final class MetadataStartup implements Registration {
    private static final Logger log = LoggerFactory.getLogger(MetadataStartup.class);

    private final BrokerConfig config;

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
    MetadataStartup(BrokerConfig config, RandomGenerator random, boolean tookOver, boolean newMetadata) {
        this.config = config;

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
    public Optional<String> admit(ClusterStore store, DirectoryContents contents) throws IOException {
        ClusterImage image = store.state().image();
        Optional<String> clusterId =
                contents.clusterId().or(() -> Optional.of(image.clusterId()).filter(id -> !id.isEmpty()));
        Optional<String> rejection = StandaloneStartup.rejection(image, clusterId.orElse(""), config.nodeId());
        if (rejection.isPresent()) {
            throw new StorageException(rejection.get());
        }
        // The level of lost metadata is unknown, and the logs may have the formats of the highest.
        boolean newInstallation = newMetadata
                && (contents.metadataLossAccepted()
                        || contents.directories().stream().noneMatch(DirectoryScan::usedByMillrace));
        commit(store, state -> new Decision<>(FeatureLevelDecisions.atStandaloneStart(state, newInstallation), true));
        return clusterId.or(config.cluster()::initialId);
    }

    /** A standalone broker misses no deletion, so a log belongs to the topic with its name. */
    @Override
    public boolean belongsTo(
            LocalLog local,
            TopicRegistration topic,
            ClusterImage image,
            Optional<Map<TopicId, TopicInventory.Entry>> inventory) {
        return true;
    }

    /** Also records the cluster ID, and the topics that are found on disk. */
    @Override
    public Decision<Outcome<Boolean>> decide(ClusterState state, StartupEvidence evidence) {
        List<FoundLog> found = evidence.logs().found(all -> true);
        List<MetadataChange> changes = new ArrayList<>(
                tookOver
                        ? LogAdoption.leaveStrays(state, found, config.nodeId()).changes()
                        : List.of());
        Outcome<Decision<List<String>>> outcome = StandaloneStartup.decide(
                StartupPlan.with(state, changes),
                evidence.logs().clusterId(),
                tookOver || evidence.directories().stoppedCleanly(),
                registration(),
                found,
                evidence.losses(),
                random);
        if (outcome instanceof Outcome.Done<Decision<List<String>>> done) {
            changes.addAll(done.value().changes());
        }
        return new Decision<>(changes, outcome.map(decision -> true));
    }

    /** An unreadable log could not be adopted. It stays offline until it is repaired. */
    @Override
    public boolean isUndecided(LocalLog local, ClusterState state) {
        return tookOver
                || mayBeLeftByKafka(local, state)
                || (local.state() == LogLifecycle.State.UNREADABLE
                        && !state.deletedTopics().containsKey(local.topicId()));
    }

    private boolean mayBeLeftByKafka(LocalLog local, ClusterState state) {
        return !state.imported().equals(ImportedKafkaMetadata.NONE)
                && state.image().deletions().awaitsErasure(local.topicId(), config.nodeId());
    }

    @Override
    public void complete(ClusterStore store, StartupPlan plan) {
        List<LocalLog> left = plan.logs().steps().stream()
                .filter(step -> step.claim() == LogLifecycle.Claim.UNDECIDED)
                .map(LogPlan.Step::log)
                .filter(local -> mayBeLeftByKafka(local, plan.after()))
                .toList();
        if (!left.isEmpty() && tookOver) {
            log.warn(
                    "Ignoring the logs of topics that were deleted in Kafka: {}. Their directories can be removed",
                    left.stream()
                            .map(local -> local.name().topic())
                            .distinct()
                            .sorted()
                            .toList());
        } else if (!left.isEmpty()) {
            log.warn(
                    "These logs of deleted topics still use disk space, and can be removed while this broker is stopped: {}",
                    left.stream().map(LocalLog::directory).sorted().toList());
        }
        List<String> adopted = new ArrayList<>(plan.createdTopics());
        plan.evidence().logs().found(LocalLogs.Log::recovered).forEach(recovered -> adopted.remove(recovered.topic()));
        if (!adopted.isEmpty()) {
            log.warn(
                    "Imported topics that were found on disk but not in the metadata: {}. Their configs are"
                            + " unknown, so they retain all records. Set their retention with 'millrace topic alter'. If"
                            + " they come from a Kafka broker whose server.properties sets metadata.log.dir, restart with"
                            + " that config",
                    adopted);
        }
    }

    @Override
    public <R> R commit(ClusterStore store, Function<ClusterState, Decision<R>> decide) throws IOException {
        Decision<R> decision = decide.apply(store.state());
        if (decision.changes().isEmpty()) {
            return decision.reply();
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
        return decision.reply();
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
