package io.millrace.server;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapBudget;
import io.vertx.core.Vertx;
import java.util.random.RandomGenerator;

/**
 * The context passed to every broker component. Immutable, except for {@code steps}.
 *
 * @param config the startup config
 * @param steps where a component registers its shutdown action
 * @param heap limits the state that clients create
 */
record BrokerContext(
        BrokerConfig config,
        Clock clock,
        RandomGenerator random,
        StartupSteps steps,
        BrokerResources resources,
        HeapBudget heap) {
    Vertx vertx() {
        return resources.vertx();
    }

    int nodeId() {
        return config.nodeId();
    }
}
