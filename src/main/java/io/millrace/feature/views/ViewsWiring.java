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
    private final FeatureContext context;
    private final ServedViews views;
    private final FilterScheduler scheduler;
    private final ViewMonitoring monitoring;

    /** The schemas and the reads from other brokers are wired last, just after the Kafka listeners have opened. */
    private final Promise<PayloadCodec> codec = Promise.promise();

    private final Promise<TopicSampler> sampler = Promise.promise();

    ViewsWiring(FeatureContext context) {
        BrokerContext broker = context.broker();
        this.context = context;
        this.views = new ServedViews(broker.config(), broker.heap().maxHeapBytes());
        this.scheduler = new FilterScheduler(
                broker.vertx(), broker.clock(), Runtime.getRuntime().availableProcessors());
        this.monitoring = new ViewMonitoring(views, broker.clock());
    }

    @Override
    public List<ImageListener> listenersBeforePartitions() {
        return List.of(views);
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
        context.extensions()
                .provide(ViewValidator.class, new DefinitionValidator(context.controller(), runtime, sampler.future()));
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
        return List.of(monitoring);
    }
}
