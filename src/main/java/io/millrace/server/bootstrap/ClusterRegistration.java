package io.millrace.server.bootstrap;

import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.log.directory.DirectoryContents;
import io.millrace.log.directory.LogManager;
import io.millrace.log.directory.StorageException;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.controller.BrokerDecisions;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.RegisterBroker;
import io.millrace.metadata.controller.RegisterBroker.PreviousShutdown;
import io.millrace.metadata.controller.replica.ReplicaLoss;
import io.millrace.metadata.controller.startup.ClusterBootstrap;
import io.millrace.metadata.store.ClusterStore;
import io.millrace.server.address.Endpoints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a clustered broker, and removes the logs that were reassigned or deleted while it was down. Confined to the startup thread.
 */
final class ClusterRegistration implements Registration {
    private static final Logger log = LoggerFactory.getLogger(ClusterRegistration.class);

    private final BrokerConfig config;
    private final RandomGenerator random;
    private final ClusterLink link;
    private final String ownHost;
    private final ClusterStore store;
    private final StartupCommits commits;
    private Optional<BrokerRegistration> committed = Optional.empty();

    ClusterRegistration(BrokerConfig config, RandomGenerator random, ClusterLink link, String ownHost) {
        this.config = config;
        this.random = random;
        this.link = link;
        this.ownHost = ownHost;
        this.store = link.store();
        this.commits = new StartupCommits(store, config.nodeId());
    }

    @Override
    public UUID incarnation() {
        return link.incarnation();
    }

    /** Registering first gives new directories their cluster ID, and rejects foreign ones. */
    @Override
    public Optional<String> admit(DirectoryContents contents) throws IOException {
        String clusterId = store.state().image().clusterId();
        boolean ownLogs = contents.clusterId()
                .map(found -> clusterId.isEmpty() || found.equals(clusterId))
                .orElse(!contents.areNew() && !clusterId.isEmpty());
        if (!ownLogs) {
            committed = Optional.of(commit(contents, (topic, partition) -> ReplicaLoss.MISSING));
        }
        return contents.clusterId().or(() -> Optional.of(store.state().image().clusterId()));
    }

    @Override
    public void identify(LogManager logs) throws IOException {
        StrayLogs.identifyInCluster(config, logs, store.state().image());
    }

    @Override
    public void register(LogManager logs, DirectoryContents contents, ReplicaLoss.Lookup losses) throws IOException {
        if (committed.isEmpty()) {
            committed = Optional.of(commit(contents, losses));
        }
        removeStrays(logs);
    }

    /** Call after {@link #register}. */
    BrokerRegistration registered() {
        return committed.orElseThrow();
    }

    private BrokerRegistration commit(DirectoryContents contents, ReplicaLoss.Lookup losses) throws IOException {
        String freshId = config.cluster()
                .initialId()
                .orElseGet(() -> TopicId.random(random).toString());
        BrokerDecisions decisions = new BrokerDecisions(config);
        List<String> lost = new ArrayList<>();
        Outcome<BrokerRegistration> outcome = commits.commit(state -> {
            RegisterBroker start = registerCommand(state, contents, freshId);
            lost.clear();
            lost.addAll(BrokerDecisions.partitionsLostBy(state, start, losses));
            return ClusterBootstrap.withSettings(
                    config.cluster(),
                    link.membership().supportedLevels(),
                    start,
                    decisions.register(state, start, losses));
        });
        if (outcome instanceof Outcome.Refused<BrokerRegistration> refused) {
            throw new StorageException(refused.error().message());
        }
        BrokerRegistration registered = outcome.orElseThrow();
        log.info(
                "Registered as broker {} in cluster {} with broker epoch {}",
                config.nodeId(),
                store.state().image().clusterId(),
                registered.brokerEpoch());
        if (!lost.isEmpty()) {
            log.warn(
                    "The cluster was restored, and this broker is starting with new log directories. {} had no"
                            + " replica on another broker and will start empty. Remote segments of tiered topics remain"
                            + " readable. All other records are lost, including those of compacted topics",
                    DisplayFormat.names(lost));
        }
        return registered;
    }

    private RegisterBroker registerCommand(ClusterState state, DirectoryContents contents, String freshId) {
        String forNewOnes = state.image().clusterId().isEmpty() ? freshId : "";
        PreviousShutdown previousStop = contents.areNew()
                ? PreviousShutdown.NONE
                : contents.stoppedCleanly() ? PreviousShutdown.CLEAN : PreviousShutdown.CRASHED;
        return new RegisterBroker(
                config.nodeId(),
                link.incarnation(),
                contents.clusterId().orElse(forNewOnes),
                Endpoints.clustered(config, ownHost),
                config.rack(),
                previousStop);
    }

    private void removeStrays(LogManager logs) throws IOException {
        ClusterImage image = store.state().image();
        StrayLogs.remove(config.nodeId(), logs, image, local -> true);
        List<MetadataChange> cleared = image.deletions().holders().keySet().stream()
                .filter(id -> image.deletions().awaitsErasure(id, config.nodeId()))
                .<MetadataChange>map(id -> new DeletedTopicCleared(id, config.nodeId()))
                .toList();
        commits.commit(now -> new Decision<>(cleared, true));
    }
}
