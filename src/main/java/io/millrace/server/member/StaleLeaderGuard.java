package io.millrace.server.member;

import io.millrace.cluster.health.HealthReport;
import io.millrace.common.OperationError;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.quorum.Majority;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this broker from answering as a leader when its metadata cannot show that it was replaced: after a pause, or while
 * its disk keeps it from applying its own demotion. Clients would otherwise wait here until their requests time out.
 *
 * <p>It learns of a demotion only after the new leaders have, so it {@link #isHandingOver hands over} in advance.
 *
 * <p>{@link #get} and {@link #isHandingOver} are thread-safe. The rest is confined to the context of the {@link HealthMonitor}.
 */
public final class StaleLeaderGuard implements Supplier<Optional<OperationError>> {
    private static final Logger log = LoggerFactory.getLogger(StaleLeaderGuard.class);

    /** A broker that applies its demotion within this many ticks answers the waiting requests itself. */
    private static final int DISCONNECT_TICKS = 2;

    /** A handover outlasts its cause by this many ticks, because the demotion may already be on its way to a commit. */
    static final int HANDOVER_TICKS = 8;

    private static final Optional<OperationError> DEMOTED_ERROR = Optional.of(new OperationError(
            OperationError.Reason.SEPARATED,
            "this broker was demoted, and leadership has moved: refresh metadata from another broker"));

    private final int nodeId;
    private final ClusterView cluster;
    private final ProcessPauseDetector pauses;

    /** The metadata versions of the brokers that have answered a check since the last pause. */
    private final Map<Integer, Answer> answers = new HashMap<>();

    private volatile long demotedInVersion = -1;
    private volatile Runnable disconnectClients = () -> {};
    private final AtomicInteger handoverTicksLeft = new AtomicInteger();
    private int staleTicks;

    private record Answer(long sentNanos, long metadataVersion) {}

    public StaleLeaderGuard(int nodeId, ClusterView cluster, ProcessPauseDetector pauses) {
        this.nodeId = nodeId;
        this.cluster = cluster;
        this.pauses = pauses;
    }

    /** Sets the task that ends the requests that are waiting for the disk. Any thread. */
    public void disconnectClientsWith(Runnable task) {
        disconnectClients = task;
    }

    /** Returns the reason why clients must go to another broker; normally empty. */
    @Override
    public Optional<OperationError> get() {
        return missesDemotion() ? DEMOTED_ERROR : pauses.error();
    }

    /** Returns whether other brokers may take over this broker's partitions at any moment, without the records that only it has. */
    public boolean isHandingOver() {
        return handoverTicksLeft.get() > 0;
    }

    private boolean missesDemotion() {
        return cluster.image().version() < demotedInVersion;
    }

    /** Learns of a demotion from any broker's report, without the metadata log. */
    void onReport(HealthReport report) {
        if (report.demotedLeader() == nodeId
                && !missesDemotion()
                && !cluster.image().isDemotedAsLeader(nodeId)) {
            demotedInVersion = report.metadataVersion();
        }
    }

    /** Ends the doubt after a pause, once this broker has the metadata of a majority that still counts it as a member. */
    void onResponse(HealthReport report, long sentNanos) {
        onReport(report);
        answers.values().removeIf(answer -> !pauses.wasPausedBefore(answer.sentNanos()));
        if (pauses.wasPausedBefore(sentNanos)) {
            answers.putIfAbsent(report.nodeId(), new Answer(sentNanos, report.metadataVersion()));
            ClusterImage image = cluster.image();
            Set<Integer> matched = new HashSet<>(Set.of(nodeId));
            answers.forEach((peer, answer) -> {
                if (answer.metadataVersion() <= image.version()) {
                    matched.add(peer);
                }
            });
            if (Majority.isReached(image.voters(), matched)) {
                pauses.onCaughtUp(sentNanos);
            }
        }
    }

    /** @param losesLeadership whether this broker is demoted as a leader, or is about to be */
    void tick(boolean losesLeadership) {
        handoverTicksLeft.updateAndGet(left -> losesLeadership ? HANDOVER_TICKS : Math.max(0, left - 1));
        staleTicks = missesDemotion() ? staleTicks + 1 : 0;
        if (staleTicks == DISCONNECT_TICKS) {
            log.warn("This broker was demoted, but has not been able to apply that. Disconnecting its clients, so that"
                    + " they find the new leaders");
            disconnectClients.run();
        }
    }
}
