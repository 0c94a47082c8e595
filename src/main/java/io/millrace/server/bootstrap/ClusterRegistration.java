package io.millrace.server.bootstrap;

import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.LocalLog;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.DeletionImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.RegisterBroker;
import io.millrace.metadata.controller.RegisterBroker.PreviousShutdown;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import io.millrace.metadata.controller.startup.ClusterBootstrap;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.server.address.Endpoints;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a broker of a cluster. Confined to the startup thread.
 */
final class ClusterRegistration implements Registration {
    private static final Logger log = LoggerFactory.getLogger(ClusterRegistration.class);

    private final BrokerConfig config;

    private final UUID incarnation;
    private final String ownHost;
    private final Supplier<Map<Integer, Integer>> supportedLevels;
    private final String freshId;
    private Optional<BrokerRegistration> committed = Optional.empty();

    ClusterRegistration(
            BrokerConfig config,
            RandomGenerator random,
            UUID incarnation,
            String ownHost,
            Supplier<Map<Integer, Integer>> supportedLevels) {
        this.config = config;
        this.incarnation = incarnation;
        this.ownHost = ownHost;
        this.supportedLevels = supportedLevels;
        this.freshId = config.cluster()
                .initialId()
                .orElseGet(() -> TopicId.random(random).toString());
    }

    @Override
    public UUID incarnation() {
        return incarnation;
    }

    /** Registering first gives new directories their cluster ID, and rejects foreign ones. */
    @Override
    public Optional<String> admit(ClusterStore store, DirectoryContents contents) throws IOException {
        String clusterId = store.state().image().clusterId();
        boolean ownLogs = contents.clusterId()
                .map(found -> clusterId.isEmpty() || found.equals(clusterId))
                .orElse(!contents.areNew() && !clusterId.isEmpty());
        if (!ownLogs) {
            ReplicaLoss.Lookup losses = (topic, partition) -> ReplicaLoss.MISSING;
            Outcome<List<ClusterState>> outcome = commit(store, state -> {
                Decision<Outcome<BrokerRegistration>> decision = register(state, contents, losses);
                return new Decision<>(
                        decision.changes(),
                        decision.reply()
                                .map(registered -> List.of(state, StartupPlan.with(state, decision.changes()))));
            });
            List<ClusterState> beforeAndAfter = BrokerBootstrap.require(outcome);
            onRegistered(beforeAndAfter.get(0), beforeAndAfter.get(1), contents, losses);
        }
        return contents.clusterId().or(() -> Optional.of(store.state().image().clusterId()));
    }

    @Override
    public boolean belongsTo(
            LocalLog local,
            TopicRegistration topic,
            ClusterImage image,
            Optional<Map<TopicId, TopicInventory.Entry>> inventory) {
        // The broker may have been down while the topic was deleted and created again.
        boolean known = inventory
                .map(topics -> topics.containsKey(topic.id()))
                .orElseGet(() -> image.deletions().holders().values().stream()
                        .noneMatch(holders -> holders.contains(config.nodeId())));
        return known
                && topic.partition(local.name().partition())
                        .filter(partition -> local.latestEpoch() <= partition.leaderEpoch()
                                || image.mirrors().sourceOf(topic.id()).isPresent())
                        .isPresent();
    }

    /** Changes nothing if {@link #admit} has registered this process. */
    @Override
    public Decision<Outcome<Boolean>> decide(ClusterState state, StartupEvidence evidence) {
        Decision<Outcome<BrokerRegistration>> decision = register(state, evidence.directories(), evidence.losses());
        return new Decision<>(decision.changes(), decision.reply().map(registered -> true));
    }

    @Override
    public boolean isUndecided(LocalLog local, ClusterState state) {
        return false;
    }

    @Override
    public <R> R commit(ClusterStore store, Function<ClusterState, Decision<R>> decide) throws IOException {
        return new StartupCommits(store, config.nodeId()).commit(decide);
    }

    /** Records that the logs of deleted topics are erased. */
    @Override
    public void complete(ClusterStore store, StartupPlan plan) throws IOException {
        if (committed.isEmpty()) {
            onRegistered(
                    plan.before(),
                    plan.after(),
                    plan.evidence().directories(),
                    plan.evidence().losses());
        }
        DeletionImage deletions = plan.after().image().deletions();
        List<MetadataChange> cleared = deletions.holders().keySet().stream()
                .filter(id -> deletions.awaitsErasure(id, config.nodeId()))
                .<MetadataChange>map(id -> new DeletedTopicCleared(id, config.nodeId()))
                .toList();
        commit(store, now -> new Decision<>(cleared, true));
    }

    /** Call after {@link #complete}. */
    BrokerRegistration registered() {
        return committed.orElseThrow();
    }

    private Decision<Outcome<BrokerRegistration>> register(
            ClusterState state, DirectoryContents contents, ReplicaLoss.Lookup losses) {
        RegisterBroker start = registerCommand(state, contents);
        return ClusterBootstrap.withSettings(
                config,
                supportedLevels.get(),
                contents.areNew() || contents.metadataLossAccepted(),
                new BrokerDecisions(config).register(state, start, losses));
    }

    private void onRegistered(
            ClusterState before, ClusterState after, DirectoryContents contents, ReplicaLoss.Lookup losses) {
        BrokerRegistration registered =
                Objects.requireNonNull(after.image().brokers().get(config.nodeId()));
        committed = Optional.of(registered);
        List<String> lost = BrokerDecisions.partitionsLostBy(before, registerCommand(before, contents), losses);
        log.info(
                "Registered as broker {} in cluster {} with broker epoch {}",
                config.nodeId(),
                after.image().clusterId(),
                registered.brokerEpoch());
        if (!lost.isEmpty()) {
            log.warn(
                    "The cluster was restored, and this broker is starting with new log directories. {} had no"
                            + " replica on another broker and will start empty. Remote segments of tiered topics remain"
                            + " readable. All other records are lost, including those of compacted topics",
                    DisplayFormat.names(lost));
        }
    }

    private RegisterBroker registerCommand(ClusterState state, DirectoryContents contents) {
        String forNewOnes = state.image().clusterId().isEmpty() ? freshId : "";
        PreviousShutdown previousStop = contents.areNew()
                ? PreviousShutdown.NONE
                : contents.stoppedCleanly() ? PreviousShutdown.CLEAN : PreviousShutdown.CRASHED;
        return new RegisterBroker(
                config.nodeId(),
                incarnation,
                contents.clusterId().orElse(forNewOnes),
                Endpoints.clustered(config, ownHost),
                config.rack(),
                previousStop);
    }
}
