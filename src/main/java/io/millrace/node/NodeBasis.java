package io.millrace.node;

import io.millrace.common.Clock;
import io.millrace.common.memory.HeapBudget;
import io.millrace.config.BrokerConfig;
import io.vertx.core.Vertx;
import java.util.random.RandomGenerator;

/**
 * What every part of a node is given. Immutable, but for the steps.
 *
 * @param config what the node was started with
 * @param steps where a part notes how it is stopped
 * @param heap limits the state that clients create
 */
record NodeBasis(
        BrokerConfig config,
        Clock clock,
        RandomGenerator random,
        StartSteps steps,
        Foundation foundation,
        HeapBudget heap) {
    Vertx vertx() {
        return foundation.vertx();
    }

    int nodeId() {
        return config.nodeId();
    }
}
