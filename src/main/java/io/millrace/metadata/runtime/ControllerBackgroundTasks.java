package io.millrace.metadata.runtime;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.broker.Membership;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.controller.ControllerElection;
import io.millrace.metadata.controller.ControllerTasks;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The background metadata tasks of a cluster member. It runs for controller and, while it is the controller, fences
 * brokers, elects leaders, completes reassignments and restores preferred leaders. Owned by the controller's worker.
 */
public final class ControllerBackgroundTasks {
    /** After a full outage, the brokers that return first lead everything. The others get their partitions back as they catch up. */
    private static final long AFTER_OUTAGE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long CHECK_AFTER_OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final BrokerConfig startup;
    private final Membership membership;
    private final ControllerTasks tasks;
    private final Clock clock;
    private long lastRebalanceNanos;
    private long lastOutageNanos;

    public ControllerBackgroundTasks(BrokerConfig startup, Membership membership, ControllerTasks tasks, Clock clock) {
        this.startup = startup;
        this.membership = membership;
        this.tasks = tasks;
        this.clock = clock;
        this.lastRebalanceNanos = clock.nowNanos();
        this.lastOutageNanos = lastRebalanceNanos - AFTER_OUTAGE_NANOS;
    }

    /** Registers a listener that is called, on any thread, when there may be work to do. */
    void onWorkAvailable(Runnable listener) {
        membership.onChange(listener);
    }

    /** Returns the changes that are due. They are derived from the state, so missed events do no harm. */
    List<MetadataChange> decide(ClusterState state) {
        Map<Integer, UUID> members = membership.members();
        List<MetadataChange> elected = ControllerElection.decide(state, startup.nodeId(), members);
        if (!elected.isEmpty() || !ControllerElection.isController(state, startup.nodeId())) {
            tasks.releaseIndex();
            return elected;
        }
        if (isOutage(state, members)) {
            lastOutageNanos = clock.nowNanos();
        }
        List<MetadataChange> changes = tasks.decide(state, members);
        return changes.isEmpty() && rebalanceIsDue(state)
                ? tasks.rebalance(state.image(), startup.leaderImbalancePerBrokerPercentage())
                : changes;
    }

    private static boolean isOutage(ClusterState state, Map<Integer, UUID> members) {
        return !state.image().topicsById().isEmpty()
                && state.image().brokers().values().stream()
                        .noneMatch(broker ->
                                broker.active() && broker.incarnation().equals(members.get(broker.nodeId())));
    }

    private boolean rebalanceIsDue(ClusterState state) {
        long nowNanos = clock.nowNanos();
        long intervalNanos = TimeUnit.SECONDS.toNanos(startup.leaderImbalanceCheckIntervalSeconds());
        if (nowNanos - lastOutageNanos < AFTER_OUTAGE_NANOS) {
            intervalNanos = Math.min(intervalNanos, CHECK_AFTER_OUTAGE_NANOS);
        }
        if (nowNanos - lastRebalanceNanos < intervalNanos
                || !EffectiveConfigs.ofBroker(startup, state.image()).autoLeaderRebalanceEnable()) {
            return false;
        }
        lastRebalanceNanos = nowNanos;
        return true;
    }

    Map<Integer, Integer> supportedLevels() {
        return membership.supportedLevels();
    }

    Set<Integer> liveBrokers() {
        return membership.members().keySet();
    }
}
