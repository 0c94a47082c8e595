package io.millrace.coordinator.group.consumer;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.event.GroupEvent;

/** Downgrades a consumer group in which only classic members remain. */
public interface Downgrade {
    /** Returns whether the group has lost its last consumer protocol member and can be downgraded. */
    boolean isDue(ConsumerGroup group);

    /** Emits the group as a classic group and starts a rebalance. */
    void downgrade(ConsumerGroup group, String reason, DecisionBuilder<GroupEvent> decisionBuilder);
}
