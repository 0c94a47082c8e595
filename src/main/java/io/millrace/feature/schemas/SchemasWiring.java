package io.millrace.feature.schemas;

import io.millrace.cli.terminal.BuildVersion;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.runtime.CoordinatorHosting;
import io.millrace.coordinator.runtime.CoordinatorKind;
import io.millrace.coordinator.runtime.Effects;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.CoordinatorLifecycle;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.ReadServices;
import io.millrace.feature.SubjectRegistry;
import io.millrace.feature.schemas.coordinator.SchemaEvent;
import io.millrace.feature.schemas.coordinator.SchemaEventCodec;
import io.millrace.feature.schemas.coordinator.SchemaRegistry;
import io.millrace.feature.schemas.http.SchemaDependents;
import io.millrace.feature.schemas.http.SchemaResource;
import io.millrace.feature.schemas.payload.RegistryCodec;
import io.millrace.feature.schemas.service.SchemaLog;
import io.millrace.feature.schemas.service.SchemaLookup;
import io.millrace.feature.schemas.service.SchemaRegistryModule;
import io.millrace.feature.schemas.service.UsedSchemaIds;
import io.millrace.http.RouteTable;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.service.ProduceValidator;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Wires the schema registry of a broker. It provides a {@link ProduceValidator} and a {@link PayloadCodec} to the core,
 * a {@link SubjectRegistry} to all features, and a {@link SchemaLookup} to those that depend on this one. Used only during broker startup.
 */
final class SchemasWiring implements BrokerFeature {

    private static final int COMMIT_TIMEOUT_MS = 5_000;
    private static final int LOAD_BUFFER_BYTES = 4 << 20;

    private final FeatureContext context;
    private final BrokerContext broker;
    private final CoordinatorHosting<SchemaEvent> hosting;
    private final UsedSchemaIds usedIds;
    private volatile @Nullable SchemaRegistryModule registry;

    SchemasWiring(FeatureContext context) {
        BrokerContext broker = context.broker();
        this.context = context;
        this.broker = broker;
        this.usedIds = new UsedSchemaIds(context.controller(), context.controller());
        CoordinatorKind<SchemaEvent> kind = new CoordinatorKind<>(
                SchemaLog.TOPIC,
                () -> new SchemaRegistry(broker.heap().account(HeapUse.SCHEMAS), usedIds::highest),
                new SchemaEventCodec(),
                Effects.NONE,
                COMMIT_TIMEOUT_MS,
                LOAD_BUFFER_BYTES,
                true);
        this.hosting = context.shardHosts().of(kind);
    }

    @Override
    public List<CoordinatorLifecycle> coordinators() {
        return List.of(CoordinatorLifecycle.of("the schema registry", hosting, 1));
    }

    @Override
    public void prepareWrites(ReadServices services) {
        SchemaLog log = new SchemaLog(
                services.fetches(), context.partitions(), context.controller(), services.peers(), broker.nodeId());
        TimedWait.await("the schema registry to start", log.serve());
        SchemaRegistryModule module = new SchemaRegistryModule(
                broker.vertx(),
                broker.clock(),
                log,
                hosting.directory(),
                services.internalTopics(),
                broker.heap().account(HeapUse.SCHEMAS),
                usedIds);
        context.extensions().provide(ProduceValidator.class, module.validation());
        context.extensions().provide(SchemaLookup.class, module.lookup());
        registry = module;
        module.storeUsedIds();
    }

    /** The topic changes when it gets another leader, and when its protection is disabled before a deletion. */
    @Override
    public List<ImageListener> listeners() {
        return List.of(delta -> {
            SchemaRegistryModule module = registry;
            if (module != null
                    && !delta.previous()
                            .topic(SchemaLog.TOPIC)
                            .equals(delta.current().topic(SchemaLog.TOPIC))) {
                context.controller()
                        .awaitApplied(delta.current().version())
                        .onSuccess(applied -> module.storeUsedIds());
            }
            return Future.succeededFuture();
        });
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        SchemaRegistryModule module = Objects.requireNonNull(registry);
        SchemaResource resource = new SchemaResource(
                broker.vertx(),
                broker.clock(),
                module,
                http.forwarded(),
                broker.config().http().readOnly(),
                http.services().cluster().image().clusterId(),
                BuildVersion.text());
        resource.addTo(routes);
        http.dependents().add(new SchemaDependents(module.service()));
        context.extensions().provide(SubjectRegistry.class, resource.subjects());
        WorkerExecutor encoders = broker.vertx().createSharedWorkerExecutor("millrace-encoding", 1);
        context.extensions()
                .provide(PayloadCodec.class, new RegistryCodec(module.lookup(), resource::register, encoders));
    }
}
