package io.millrace.feature.tiering;

import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.text.Amounts;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.tiering.http.StoredTopicResource;
import io.millrace.feature.tiering.runtime.MissingRemoteStorageAlert;
import io.millrace.feature.tiering.runtime.TieredRetentionHold;
import io.millrace.feature.tiering.runtime.TieredStorageMetrics;
import io.millrace.feature.tiering.runtime.Tiering;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LastBackup;
import io.millrace.http.alert.LocalAlert;
import io.millrace.kafka.net.SocketWorkers;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.partition.retention.PartitionHold;
import io.millrace.partition.service.ReadSource;
import io.millrace.service.RemoteRecordsCheck;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires the tiered storage of a broker. It provides a {@link PartitionHold} and, if remote storage is configured, a
 * {@link ReadSource}. Confined to the startup thread.
 */
final class TieringWiring implements BrokerFeature {
    private static final Logger log = LoggerFactory.getLogger(TieringWiring.class);

    /**
     * Located in the first directory of log.dirs. Kafka uses the same name there and does not treat it as a partition.
     */
    private static final String CACHE = "remote-log-index-cache";

    private final FeatureContext context;
    private final BrokerContext broker;

    /** Empty if no remote storage is configured. */
    private Optional<Tiering> tiering = Optional.empty();

    TieringWiring(FeatureContext context) {
        this.context = context;
        this.broker = context.broker();
        context.extensions().provide(PartitionHold.Factory.class, TieredRetentionHold::new);
    }

    @Override
    public void prepareReads() throws IOException {
        if (broker.config().remoteStore().isEmpty()) {
            broker.config().remoteStoreWarning().ifPresent(log::warn);
            MissingRemoteStorageAlert.alertMessage(context.controller().image(), broker.nodeId())
                    .ifPresent(log::warn);
            return;
        }
        Tiering opened = new Tiering(
                new Tiering.Dependencies(
                        broker.vertx(),
                        broker.scheduler(),
                        new SocketWorkers(broker.vertx()).contextOn("millrace-store"),
                        broker.nodeId(),
                        context.controller(),
                        context.controller(),
                        context.partitions(),
                        broker.clock(),
                        broker.random(),
                        broker.config().primaryLogDir().resolve(CACHE),
                        broker.resources().logs().chunkFiles(),
                        System.getenv()),
                () -> context.currentConfig().get().remoteStore().orElseThrow());
        broker.steps().doneAsync("tiered storage", opened::stop);
        opened.start();
        context.extensions().provide(ReadSource.class, opened.reads());
        context.extensions().provide(RemoteRecordsCheck.class, opened::missingRecords);
        context.extensions().provide(LastBackup.class, (LastBackup.ToRemoteStorage) opened::lastBackupMs);
        tiering = Optional.of(opened);
        List<String> local = EffectiveConfigs.localOnlyTopics(
                context.currentConfig().get(),
                context.controller().image().topicsByName().values());
        log.info(
                "A restore from the bucket leaves topics empty that are neither tiered nor compacted{}. Set remote.storage.enable=true"
                        + " on those that you need, or run 'millrace backup DIRECTORY' regularly",
                local.isEmpty() ? "" : ": " + Amounts.names(local));
    }

    @Override
    public List<MetricsSource> metrics() {
        return List.of(new TieredStorageMetrics(tiering, context.partitions(), broker.clock()));
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        BrokerServices services = http.services();
        new StoredTopicResource(
                        services.cluster(),
                        services.configs(),
                        tiering.map(Tiering::uploadStatus),
                        http.brokers(),
                        broker.nodeId())
                .addTo(routes);
    }

    @Override
    public List<AlertSource> alerts() {
        Optional<Tiering> started = tiering;
        return List.of(() -> alertMessages(started).entrySet().stream()
                .map(alert -> LocalAlert.failure(alert.getKey(), alert.getValue()))
                .toList());
    }

    private Map<String, String> alertMessages(Optional<Tiering> started) {
        return started.isPresent()
                ? started.get().alertMessages(0)
                : MissingRemoteStorageAlert.alertMessages(context.controller().image(), broker.nodeId());
    }
}
