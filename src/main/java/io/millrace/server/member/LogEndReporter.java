package io.millrace.server.member;

import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ElectionState.LogEnd;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.proposal.IsrDecisions;
import io.millrace.metadata.controller.proposal.IsrDecisions.LogEndReport;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Commits the log ends of this broker's ineligible replicas of leaderless partitions, for elections to compare. Subscribe
 * it after partition hosting: a replica that has applied a leaderless epoch neither appends nor truncates.
 *
 * <p>Owned by the context that created it. At most one commit is in flight, and a failed one is retried.
 */
public final class LogEndReporter implements ImageListener {
    private static final long RETRY_MS = 500;

    private final Context context;
    private final BrokerRegistration self;
    private final LogManager logs;
    private final MetadataCommands metadata;
    private final IsrDecisions decisions;
    private final Map<PartitionId, LogEndReport> pending = new LinkedHashMap<>();

    /** The partitions that were reported without a log. Partition hosting keeps trying to create one. */
    private final Set<PartitionId> withoutLog = new LinkedHashSet<>();

    private volatile @Nullable ClusterImage applied;
    private boolean inFlight;

    public LogEndReporter(
            Vertx vertx, BrokerConfig startup, BrokerRegistration self, LogManager logs, MetadataCommands metadata) {
        this.context = vertx.getOrCreateContext();
        this.self = self;
        this.logs = logs;
        this.metadata = metadata;
        this.decisions = new IsrDecisions(startup);
    }

    /** Does not wait for the commit, which can start only once this image is applied. */
    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        applied = delta.current();
        List<LogEndReport> reports = reportsFor(delta, self.nodeId(), logs);
        if (!reports.isEmpty()) {
            context.runOnContext(ignored -> {
                reports.forEach(report -> pending.put(report.partition(), report));
                reports.stream()
                        .filter(report -> !report.end().readable())
                        .forEach(report -> watch(report.partition()));
                submit();
            });
        }
        return Future.succeededFuture();
    }

    private void watch(PartitionId id) {
        if (withoutLog.isEmpty()) {
            context.owner().setTimer(RETRY_MS, timer -> reportNewLogs());
        }
        withoutLog.add(id);
    }

    private void reportNewLogs() {
        ClusterImage image = Objects.requireNonNull(applied);
        List<PartitionId> watched = List.copyOf(withoutLog);
        withoutLog.clear();
        for (PartitionId id : watched) {
            image.topic(id.topicId())
                    .flatMap(topic -> topic.partition(id.partition())
                            .filter(partition -> !partition.hasLeader()
                                    && partition.replicas().contains(self.nodeId()))
                            .map(partition -> report(topic, partition, self.nodeId(), logs)))
                    .ifPresent(report -> {
                        if (report.end().readable()) {
                            pending.put(id, report);
                        } else {
                            watch(id);
                        }
                    });
        }
        submit();
    }

    /** Returns the reports that a delta makes due. */
    public static List<LogEndReport> reportsFor(MetadataDelta delta, int nodeId, LogManager logs) {
        List<LogEndReport> reports = new ArrayList<>();
        delta.changedTopics()
                .forEach(topic -> topic.changedPartitions().stream()
                        .filter(partition -> isDue(partition, nodeId))
                        .forEach(partition -> reports.add(report(topic.current(), partition, nodeId, logs))));
        return reports;
    }

    private static boolean isDue(PartitionRegistration partition, int nodeId) {
        return !partition.hasLeader()
                && partition.replicas().contains(nodeId)
                && !partition.isEligible(nodeId)
                && partition.election().logEndOf(nodeId).isEmpty();
    }

    private static LogEndReport report(
            TopicRegistration topic, PartitionRegistration partition, int nodeId, LogManager logs) {
        LogEnd end = logs.log(new TopicPartition(topic.name(), partition.partition()))
                .filter(log -> log.topicId().equals(topic.id()))
                .map(log -> endOf(nodeId, log))
                .orElseGet(() -> LogEnd.unreadable(nodeId));
        return new LogEndReport(new PartitionId(topic.id(), partition.partition()), partition.leaderEpoch(), end);
    }

    /**
     * An epoch without records counts, because its leader may have committed the records of earlier epochs. A log with a gap ranks like
     * an intact one with as many offsets, not counting uncommitted ones after the gap, but above one that ends at the gap.
     */
    public static LogEnd endOf(int nodeId, PartitionLog log) {
        long end = log.corruption()
                .gap()
                .map(gap -> gap.offset()
                        + Math.max(
                                1,
                                Math.min(log.highWatermark(), log.logEnd().offset())
                                        - gap.nextValidOffset().orElseThrow()))
                .orElse(log.logEnd().offset());
        return new LogEnd(
                nodeId, log.lastRecordEpoch() < 0 ? -1 : log.epochOf(end).orElse(-1), end);
    }

    private void submit() {
        if (inFlight || pending.isEmpty()) {
            return;
        }
        inFlight = true;
        List<LogEndReport> batch = pending.values().stream()
                .limit(Controller.MAX_PARTITIONS_PER_COMMAND)
                .toList();
        metadata.submit(state -> decisions.recordLogEnds(state, self.incarnation(), batch))
                .onComplete(result -> {
                    if (result.result() instanceof Outcome.Done<Boolean>) {
                        batch.forEach(report -> pending.remove(report.partition(), report));
                        submitNext();
                    } else {
                        context.owner().setTimer(RETRY_MS, timer -> submitNext());
                    }
                });
    }

    private void submitNext() {
        inFlight = false;
        submit();
    }
}
