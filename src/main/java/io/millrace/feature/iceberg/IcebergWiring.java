package io.millrace.feature.iceberg;

import io.millrace.common.metrics.MetricsSource;
import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.runtime.Effects;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.CoordinatorLifecycle;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.ReadServices;
import io.millrace.feature.iceberg.coordinator.TableCoordinator;
import io.millrace.feature.iceberg.coordinator.TableEvent;
import io.millrace.feature.iceberg.coordinator.TableEventCodec;
import io.millrace.feature.iceberg.http.CatalogResource;
import io.millrace.feature.iceberg.http.FileResource;
import io.millrace.feature.iceberg.http.TableKeys;
import io.millrace.feature.iceberg.http.TableResource;
import io.millrace.feature.iceberg.http.TableSchemaAccess;
import io.millrace.feature.iceberg.runtime.DeletedTopics;
import io.millrace.feature.iceberg.runtime.TableEndOffsetSync;
import io.millrace.feature.iceberg.runtime.TableMetrics;
import io.millrace.feature.iceberg.runtime.TablePartitionHold;
import io.millrace.feature.iceberg.runtime.TableShards;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.LocalAlert;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.service.BrokerDataCheck;
import io.millrace.metadata.service.UserService;
import io.millrace.partition.retention.PartitionHold;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Wires the Iceberg tables of a broker, and provides their {@link PartitionHold}. Confined to the startup thread. */
final class IcebergWiring implements BrokerFeature {
    private static final int COMMIT_TIMEOUT_MS = 5_000;
    private static final int LOAD_BUFFER_BYTES = 4 << 20;

    private final FeatureContext context;
    private final BrokerContext broker;
    private final CoordinatorHosting<TableEvent> hosting;
    private final DeletedTopics deletedTopics;
    private @Nullable TableServices services;

    IcebergWiring(FeatureContext context) {
        this.context = context;
        this.broker = context.broker();
        this.hosting = context.shardHosts()
                .of(new CoordinatorKind<>(
                        InternalTopics.TABLES,
                        TableCoordinator::new,
                        new TableEventCodec(),
                        Effects.NONE,
                        COMMIT_TIMEOUT_MS,
                        LOAD_BUFFER_BYTES));
        this.deletedTopics = new DeletedTopics(context.partitions(), broker.nodeId());
        context.extensions().provide(PartitionHold.Factory.class, TablePartitionHold::new);
    }

    @Override
    public List<CoordinatorLifecycle> coordinators() {
        return List.of(CoordinatorLifecycle.of("the table coordinator", hosting, 1));
    }

    @Override
    public List<ImageListener> listenersBeforePartitions() {
        return List.of(deletedTopics);
    }

    @Override
    public void prepareWrites(ReadServices core) {
        TableShards shards =
                new TableShards(context.controller(), hosting.directory(), core.internalTopics(), broker.nodeId());
        Runnable stopSync = new TableEndOffsetSync(
                        broker.vertx(),
                        context.controller(),
                        context.partitions(),
                        deletedTopics,
                        shards,
                        core.peers(),
                        broker.nodeId())
                .start();
        broker.steps().done("the retention holds for tables", stopSync::run);
        services = new TableServices(broker, context.controller(), context.coldReads(), shards);
        context.extensions().provide(BrokerDataCheck.class, services::obstacles);
    }

    @Override
    public List<MetricsSource> metrics() {
        return List.of(
                new TableMetrics(services()::statuses, broker.config().http().metricsPartitions() * 20));
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        BrokerServices core = http.services();
        ClusterView cluster = core.cluster();
        SchemaLookup lookup = context.extensions().require(SchemaLookup.class);
        TableServices.Components open =
                services().open(http.peers(), http.reads(), http.offsets(), lookup, core.configs(), core.disks());
        UserService accounts = new UserService(core.metadata(), cluster);
        Supplier<Future<String>> secret = () ->
                accounts.ensureSharedSecret().map(shared -> accounts.users().secret());
        TableKeys keys = new TableKeys(secret, accounts::users, core.access(), core.staleAclError(), broker.clock());
        TableSchemaAccess schemas = new TableSchemaAccess(lookup, cluster);
        new CatalogResource(open.tables(), cluster, http.forwarded(), http.brokers(), keys, schemas).addTo(routes);
        new TableResource(
                        broker.vertx(),
                        open.tables(),
                        open.missingFiles(),
                        cluster,
                        http.forwarded(),
                        http.brokers(),
                        schemas)
                .addTo(routes);
        new FileResource(open.tables(), open.files(), http.forwarded(), http.memory(), keys, schemas).addTo(routes);
    }

    @Override
    public List<AlertSource> alerts() {
        TableServices tables = services();
        return List.of(
                () -> tables.alerts(broker.clock().nowMs()).stream()
                        .map(alert -> LocalAlert.warning(alert.kind(), alert.message(), "table", alert.table()))
                        .toList(),
                () -> tables.failures().stream()
                        .map(alert ->
                                new LocalAlert(alert.kind(), alert.message(), Map.of("table", alert.table()), true))
                        .toList());
    }

    private TableServices services() {
        return Objects.requireNonNull(services);
    }
}
