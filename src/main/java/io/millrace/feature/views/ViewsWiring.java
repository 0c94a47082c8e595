package io.millrace.feature.views;

import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.service.ViewValidator;
import io.millrace.partition.service.ViewReader;
import io.vertx.core.Promise;
import java.util.List;

/** Wires the views of a broker. Used only during broker startup. */
final class ViewsWiring implements BrokerFeature {
    private static final long MASK_CHECK_INTERVAL_MS = 1_000;

    private final FeatureContext context;
    private final ServedViews views;
    private final FilterScheduler scheduler;
    private final ViewMonitoring monitoring;
    private final TopicMaskMonitor masks;
    private final Promise<DefinitionValidator> validator = Promise.promise();

    /** The schemas and the reads from other brokers are wired last, just after the Kafka listeners have opened. */
    private final Promise<PayloadCodec> codec = Promise.promise();

    private final Promise<TopicSampler> sampler = Promise.promise();

    ViewsWiring(FeatureContext context) {
        BrokerContext broker = context.broker();
        this.context = context;
        this.views = new ServedViews(broker.config(), broker.heap().maxHeapBytes());
        this.scheduler = new FilterScheduler(
                broker.vertx(),
                broker.clock(),
                Runtime.getRuntime().availableProcessors(),
                broker.scheduler().budget()::areClientsWriting);
        this.monitoring = new ViewMonitoring(views, broker.clock());
        this.masks = new TopicMaskMonitor(
                broker.vertx().getOrCreateContext(), broker.config().nodeId(), broker.clock(), validator.future());
    }

    @Override
    public List<ImageListener> listenersBeforePartitions() {
        return List.of(views, masks);
    }

    @Override
    public void prepareReads() {
        BrokerContext broker = context.broker();
        broker.steps().doneAsync("view filters", scheduler::drain);
        ViewRuntime runtime = new ViewRuntime(
                broker.vertx(),
                broker.clock(),
                context.partitions(),
                scheduler,
                codec.future(),
                new ResponseBudget.Shared(broker.heap().maxHeapBytes()));
        context.extensions()
                .provide(
                        ViewReader.Factory.class,
                        logs -> new ViewFetchService(logs, context.controller(), views, runtime));
        DefinitionValidator definitions = new DefinitionValidator(context.controller(), runtime, sampler.future());
        context.extensions().provide(ViewValidator.class, definitions);
        validator.complete(definitions);
        long timer = broker.vertx().setPeriodic(MASK_CHECK_INTERVAL_MS, due -> masks.checkNext());
        broker.steps().done("mask checks", () -> broker.vertx().cancelTimer(timer));
    }

    @Override
    public List<MetricsSource> metrics() {
        return List.of(monitoring);
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        codec.complete(context.extensions()
                .find(PayloadCodec.class)
                .orElse(PayloadCodec.plain())
                .strict());
        sampler.complete(new TopicSampler(http.reads(), http.offsets()));
    }

    @Override
    public List<AlertSource> alerts() {
        return List.of(monitoring, masks);
    }
}
