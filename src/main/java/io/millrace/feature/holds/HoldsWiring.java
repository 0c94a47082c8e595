package io.millrace.feature.holds;

import io.millrace.common.concurrent.TimedWait;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.coordinator.group.service.ShareProgress;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.partition.hosting.ConfiguredPartitions;
import io.millrace.partition.retention.PartitionHold;
import java.util.List;

/** Wires the retention holds of a broker, and provides their {@link PartitionHold}. Confined to the startup thread. */
final class HoldsWiring implements BrokerFeature {
    private final FeatureContext context;
    private final BrokerContext broker;
    private final ConfiguredPartitions partitions;

    HoldsWiring(FeatureContext context) {
        this.context = context;
        this.broker = context.broker();
        this.partitions = new ConfiguredPartitions(
                context.controller(),
                context.partitions(),
                config -> config.hold().enabled());
        context.extensions().provide(PartitionHold.Factory.class, log -> new GroupHold(log, broker.clock()));
    }

    @Override
    public void start(BrokerServices services) {
        ShareProgress shares = context.extensions().find(ShareProgress.class).orElse(ShareProgress.UNAVAILABLE);
        GroupProgress progress = new GroupProgress(services, shares);
        TimedWait.await("the handler of group progress requests to start", progress.serve());
        Runnable stop = new HoldUpdater(partitions, progress, services.disks(), broker.clock()).start(broker.vertx());
        broker.steps().done("the retention holds for groups", stop::run);
    }

    @Override
    public List<MetricsSource> metrics() {
        return List.of(new HoldMonitor(partitions, broker.clock()));
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        new HoldResource(context.controller(), http.services().configs(), context.partitions(), http.brokers())
                .addTo(routes);
    }

    @Override
    public List<AlertSource> alerts() {
        return List.of(new HoldMonitor(partitions, broker.clock()));
    }
}
