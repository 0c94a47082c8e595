package io.millrace.feature;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.partition.waiting.BackgroundScheduler;
import io.vertx.core.Vertx;
import java.util.random.RandomGenerator;

/**
 * The context passed to every broker component. Immutable, except for {@code steps}.
 *
 * @param config the startup config
 * @param steps where a component registers its shutdown action
 * @param heap limits the state that clients create
 */
public record BrokerContext(
        BrokerConfig config,
        Clock clock,
        RandomGenerator random,
        StartupSteps steps,
        BrokerResources resources,
        HeapBudget heap,
        BackgroundScheduler scheduler) {
    public Vertx vertx() {
        return resources.vertx();
    }

    public int nodeId() {
        return config.nodeId();
    }
}
