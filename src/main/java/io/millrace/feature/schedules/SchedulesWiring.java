package io.millrace.feature.schedules;

import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.ReadServices;
import io.millrace.feature.schedules.http.LeaderRequests;
import io.millrace.feature.schedules.http.ScheduleDependents;
import io.millrace.feature.schedules.http.ScheduleResource;
import io.millrace.feature.schedules.runtime.RecordValidation;
import io.millrace.feature.schedules.runtime.ScheduleMonitor;
import io.millrace.feature.schedules.runtime.ScheduleQueries;
import io.millrace.feature.schedules.runtime.Schedules;
import io.millrace.http.RouteTable;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.retention.PartitionHold;
import io.millrace.partition.service.ProduceValidator;
import io.millrace.partition.service.ScheduleValidator;
import io.vertx.core.Future;
import java.util.List;

/**
 * Wires the schedules of a broker. It provides a {@link PartitionHold} and a {@link ScheduleValidator} to the core, and
 * uses the {@link ProduceValidator} if there is one. Used only during broker startup.
 */
final class SchedulesWiring implements BrokerFeature {
    private final FeatureContext context;
    private final Schedules schedules;
    private final ScheduleMonitor monitor;

    SchedulesWiring(FeatureContext context) {
        this.context = context;
        this.schedules = new Schedules(context.broker(), context.controller(), context.partitions());
        this.monitor = new ScheduleMonitor(schedules, context.broker().clock());
        context.extensions().provide(PartitionHold.Factory.class, schedules);
    }

    @Override
    public List<ImageListener> listeners() {
        return List.of(delta -> {
            schedules.refresh();
            return Future.succeededFuture();
        });
    }

    @Override
    public void prepareWrites(ReadServices services) {
        BrokerContext broker = context.broker();
        ProduceValidator schemas =
                context.extensions().find(ProduceValidator.class).orElse(ProduceValidator.UNAVAILABLE);
        context.extensions()
                .provide(
                        ScheduleValidator.class,
                        new RecordValidation(context.controller(), broker.config(), schemas, broker.clock()));
    }

    @Override
    public void start(BrokerServices services) {
        schedules.start(services);
    }

    @Override
    public List<MetricsSource> metrics() {
        return List.of(monitor);
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        new LeaderRequests(
                        context.controller(),
                        new ScheduleQueries(schedules),
                        context.broker().clock(),
                        context.extensions().find(PayloadCodec.class).orElse(PayloadCodec.plain()),
                        http.scanWorkers())
                .registerWith(http.brokers());
        ScheduleResource resource = new ScheduleResource(context.controller(), http.forwarded(), http.brokers());
        resource.addTo(routes);
        http.dependents().add(new ScheduleDependents(resource));
    }

    @Override
    public List<AlertSource> alerts() {
        return List.of(monitor);
    }
}
