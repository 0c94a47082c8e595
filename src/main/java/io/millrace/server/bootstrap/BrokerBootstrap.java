package io.millrace.server.bootstrap;

import io.millrace.cluster.health.ReachableMembers;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.feature.BrokerResources;
import io.millrace.feature.StartupSteps;
import io.millrace.kafka.net.memory.NetworkMemory;
import io.millrace.log.backup.LastLoss;
import io.millrace.log.directory.DirectoryScan;
import io.millrace.log.directory.LogManager;
import io.millrace.log.directory.StorageException;
import io.millrace.log.wal.WriteAheadLog;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.broker.RegisteredDirectories;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.metadata.controller.protection.StaticRetention;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import io.millrace.metadata.internaltopic.InternalTopicDefinition;
import io.millrace.metadata.log.StandaloneClusterStore;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.server.address.ClusterAddress;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the storage of a standalone or clustered broker: opens its logs, and registers it with its directories and with what they
 * have lost. Confined to the startup thread.
 */
public final class BrokerBootstrap {
    private static final Logger log = LoggerFactory.getLogger(BrokerBootstrap.class);

    private final BrokerConfig config;
    private final Clock clock;
    private final RandomGenerator random;
    private final HeapBudget heap;
    private final StartupSteps steps;

    public BrokerBootstrap(
            BrokerConfig config, Clock clock, RandomGenerator random, HeapBudget heap, StartupSteps steps) {
        this.config = config;
        this.clock = clock;
        this.random = random;
        this.heap = heap;
        this.steps = steps;
    }

    /**
     * Starts a broker whose metadata comes only from its local metadata log, or from Kafka's.
     *
     * @throws IOException with a user-facing message, if the directories are unusable or lack their metadata log
     */
    public BrokerResources standalone(Vertx vertx) throws IOException {
        DirectoryPlan plan = DirectoryPlan.prepare(config);
        Optional<String> missingMetadata = plan.missingMetadataError();
        if (missingMetadata.isPresent()) {
            throw new StorageException(missingMetadata.get());
        }
        KafkaDirectories kafka = KafkaDirectories.scan(config);
        ClusterStore store = StandaloneClusterStore.open(config.primaryLogDir(), config.nodeId());
        steps.done("the metadata store", store::close);
        AuthorizerRequirement.check(config, store.state());
        boolean newMetadata = store.state().image().version() == 0;
        boolean imported = kafka.importMetadata(store);
        ClusterImage before = store.state().image();
        RestoredMetadata.skipLostIds(config, plan.own(), store, Map::of, random);
        Started started = start(plan, store, new MetadataStartup(config, random, imported, newMetadata));
        kafka.writeLeaderEpochs(store, before);
        return new BrokerResources(vertx, store, started.logs(), started.alerts(), Optional.empty());
    }

    /**
     * Starts a broker that has joined its cluster.
     *
     * @param own this broker's cluster address; its name is advertised for listeners that have no host
     * @throws IOException with a user-facing message, if the directories belong to another cluster or broker, or there
     *     is no majority
     */
    public BrokerResources clustered(ClusterLink link, ClusterAddress own) throws IOException {
        DirectoryPlan plan = DirectoryPlan.prepare(config);
        require(new StartupCommits(link.store(), config.nodeId())
                .commit(state -> FeatureLevelDecisions.atClusterStart(
                        state, link.membership().supportedLevels())));
        AuthorizerRequirement.check(config, link.store().state());
        RestoredMetadata.skipLostIds(config, plan.own(), link.store(), link.membership()::members, random);
        ClusterRegistration registration = new ClusterRegistration(
                config, random, link.incarnation(), own.name(), link.membership()::supportedLevels);
        Started started = start(plan, link.store(), registration);
        return new BrokerResources(
                link.vertx(),
                link.store(),
                started.logs(),
                started.alerts(),
                Optional.of(new BrokerResources.ClusterResources(
                        registration.registered(),
                        new ReachableMembers(link.membership()),
                        link.sharedMap(),
                        own.host(),
                        link.sockets(),
                        link.leave())));
    }

    private record Started(LogManager logs, StorageAlerts alerts) {}

    private Started start(DirectoryPlan plan, ClusterStore store, Registration registration) throws IOException {
        Optional<String> retentionError =
                StaticRetention.startupError(config, store.state().image());
        if (retentionError.isPresent()) {
            throw new StorageException(retentionError.get());
        }
        Optional<String> clusterId = registration.admit(store, plan.own());
        LogManager logs = LogManager.open(
                config,
                topic -> topicConfig(config, store.state().image(), topic),
                clock,
                heap,
                clusterId,
                plan.foreign(),
                new RegisteredLogPreference(store.state().image(), config.nodeId()));
        steps.done(
                () -> "the logs (" + logs.closedCount() + " of " + logs.logs().size() + " closed)", logs::close);
        for (WriteAheadLog wal : logs.writeAheadLogs()) {
            wal.limitMemoryTo(
                    NetworkMemory.maxDirectBytes() / 8 / logs.writeAheadLogs().size());
        }
        StrayLogs.restoreKept(config, logs, store.state().image());
        ClusterImage image = store.state().image();
        StartupEvidence evidence =
                StartupEvidence.weigh(config, registration, image, plan.own(), LocalLogs.of(logs, image));
        IncompleteReplicas incomplete = new IncompleteReplicas(config.nodeId(), logs, image, evidence);
        incomplete.logLosses(image);
        incomplete.markOutdatedKeptLogs(image);
        StartupPlan startup =
                require(registration.commit(store, state -> StartupPlan.decide(config.nodeId(), evidence, state)));
        StrayLogs.execute(startup, logs);
        registration.complete(store, startup);

        List<TopicPartition> withLoss =
                incomplete.continuingWithLoss(store.state().image());
        if (config.cluster().isStandalone() && !withLoss.isEmpty()) {
            LastLoss.record(config.primaryLogDir(), clock);
        }
        incomplete.prepareRepair(store.state().image());
        if (config.cluster().isStandalone() && plan.own().metadataLossAccepted()) {
            // The new metadata knows only the IDs that are in the surviving logs.
            new StartupCommits(store, config.nodeId())
                    .commit(state -> new Decision<>(RollbackGaps.skip(state, random), true));
        }
        for (DirectoryScan directory : plan.own().directories()) {
            directory.clearMetadataLoss();
        }
        LostLogs lost = startup.lost();
        lost.error().ifPresent(log::error);
        logs.avoid(name -> lost.directoriesToAvoid(store.state().image(), name, logs.onlineDirectories()));
        RegisteredDirectories directories = lost.directoriesToRegister(logs);
        new StartupCommits(store, config.nodeId())
                .commit(state -> new Decision<>(
                        Stream.of(
                                        directories.changesTo(state.image()),
                                        StaticRetention.changesTo(config, state.image()))
                                .flatMap(List::stream)
                                .toList(),
                        true));
        return new Started(
                logs,
                new StorageAlerts(config.nodeId(), logs, () -> store.state().image(), lost, withLoss, clock));
    }

    static <T> T require(Outcome<T> outcome) throws StorageException {
        if (outcome instanceof Outcome.Refused<T> refused) {
            throw new StorageException(refused.error().message());
        }
        return outcome.orElseThrow();
    }

    /**
     * Returns a topic's effective config, for logs that are loaded before the first image is published. An unknown
     * topic may have been compacted, so offset gaps in it are not treated as corruption.
     */
    public static TopicConfig topicConfig(BrokerConfig config, ClusterImage image, String topic) {
        Map<String, String> overrides =
                image.topic(topic).map(TopicRegistration::overrides).orElse(Map.of("cleanup.policy", "compact"));
        return TopicConfig.of(
                EffectiveConfigs.ofBroker(config, image),
                InternalTopicDefinition.withRequiredConfigs(topic, overrides));
    }
}
