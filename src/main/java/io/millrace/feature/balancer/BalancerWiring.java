package io.millrace.feature.balancer;

import io.millrace.common.metrics.MetricsSource;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.balancer.http.BalanceResource;
import io.millrace.feature.balancer.runtime.Balancer;
import io.millrace.feature.balancer.runtime.BalancerMetrics;
import io.millrace.feature.balancer.runtime.BrokerTracker;
import io.millrace.feature.balancer.runtime.MoveDecisions;
import io.millrace.http.RouteTable;
import io.millrace.metadata.runtime.ImageListener;
import java.util.List;

/** Wires the balancer of a broker. Used only during broker startup. */
final class BalancerWiring implements BrokerFeature {
    private final FeatureContext context;
    private final BrokerTracker brokers;
    private final BalancerMetrics metrics = new BalancerMetrics();

    BalancerWiring(FeatureContext context) {
        this.context = context;
        this.brokers = new BrokerTracker(context.broker().clock());
    }

    @Override
    public List<ImageListener> listeners() {
        return List.of(brokers);
    }

    @Override
    public List<MetricsSource> metrics() {
        return List.of(metrics);
    }

    /** Also starts the balancer, because the ISR map does not exist in an earlier phase. */
    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        BrokerContext broker = context.broker();
        Balancer balancer = new Balancer(
                broker.vertx(),
                broker.scheduler().pacedLane("The balancer", 1),
                new Balancer.Dependencies(
                        broker.config(),
                        broker.clock(),
                        context.controller(),
                        context.controller(),
                        new MoveDecisions(http.services().decisions()),
                        http.diagnostics().isrMap(),
                        brokers,
                        metrics));
        if (broker.resources().cluster().isPresent()) {
            broker.steps().done("the balancer", balancer.start()::run);
        }
        new BalanceResource(balancer, context.controller(), http.forwarded()).addTo(routes);
    }
}
