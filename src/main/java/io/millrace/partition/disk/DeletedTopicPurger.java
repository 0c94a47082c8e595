package io.millrace.partition.disk;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.log.directory.KeptLogs;
import io.millrace.log.directory.LogManager;
import io.millrace.log.file.DestructionReason;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.controller.SoftDeleteDecisions;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.partition.logdir.KeptLogReports;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.security.audit.AuditLog;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Purges deleted topics when they expire, and earlier when {@link DiskSpaceReclaimer} needs their space. A purge is committed
 * to the metadata before any log is erased, so that no broker restores a part of the topic. Thread-safe.
 */
public final class DeletedTopicPurger {
    private static final long EXPIRY_INTERVAL_MS = 1_000;

    private final int nodeId;
    private final Supplier<BrokerConfig> config;
    private final KeptLogs kept;
    private final KeptLogReports reports;
    private final MetadataCommands metadata;
    private final ClusterView cluster;
    private final BlockingPool workers;
    private final Clock clock;
    private final PurgeAudit audit;
    private final AtomicBoolean expiring = new AtomicBoolean();

    public DeletedTopicPurger(
            int nodeId,
            Supplier<BrokerConfig> config,
            LogManager logs,
            KeptLogReports reports,
            MetadataCommands metadata,
            ClusterView cluster,
            BlockingPool workers,
            Clock clock,
            AuditLog auditLog) {
        this.nodeId = nodeId;
        this.config = config;
        this.kept = logs.disposal().kept();
        this.reports = reports;
        this.metadata = metadata;
        this.cluster = cluster;
        this.workers = workers;
        this.clock = clock;
        this.audit = new PurgeAudit(nodeId, auditLog);
    }

    /** Starts the periodic checks, and returns an action that stops them. */
    public Runnable start(Vertx vertx) {
        long expiry = vertx.setPeriodic(EXPIRY_INTERVAL_MS, tick -> expire());
        return () -> vertx.cancelTimer(expiry);
    }

    private void expire() {
        ClusterImage image = cluster.image();
        boolean isController = image.brokers().size() < 2 || image.controllerId() == nodeId;
        if (!isController || !isExpiryDue(image) || !expiring.compareAndSet(false, true)) {
            return;
        }
        metadata.submit(state -> SoftDeleteDecisions.expire(config.get(), state, clock.nowMs()))
                .onSuccess(outcome -> {
                    if (outcome instanceof Outcome.Done<SoftDeleteDecisions.Purged> done) {
                        audit.expired(done.value().expired());
                        audit.purgedEarly(
                                done.value().evicted(), "the deleted topics exceed deleted.topics.max.partitions");
                    }
                })
                .onComplete(ended -> expiring.set(false));
    }

    private boolean isExpiryDue(ClusterImage image) {
        long nowMs = clock.nowMs();
        long partitions = 0;
        int topics = 0;
        for (SoftDeletedTopic deleted : image.deletions().restorable().values()) {
            if (nowMs >= deleted.restorableUntilMs()) {
                return true;
            }
            partitions += deleted.logsKept() ? deleted.topic().partitions().size() : 0;
            topics += deleted.logsKept() ? 1 : 0;
        }
        return topics > 1 && partitions > config.get().deletedTopicsMaxPartitions();
    }

    /**
     * Erases the logs of deleted topics on all brokers, because this one has only {@code usableBytes} free.
     *
     * @param reason a clause that follows "because"
     */
    Future<Void> purge(List<TopicRegistration> topics, long usableBytes, String reason) {
        return metadata.submit(state -> eraseLogs(state, topics))
                .compose(outcome -> workers.run(() -> {
                    audit.purgedEarly(
                            outcome instanceof Outcome.Done<List<TopicRegistration>> done
                                    ? done.value()
                                    : eraseUncommitted(topics, usableBytes, outcome.error()),
                            reason);
                    return null;
                }));
    }

    /** The reply omits the topics that have been restored, or purged by another broker, in the meantime. */
    private static Decision<List<TopicRegistration>> eraseLogs(ClusterState state, List<TopicRegistration> topics) {
        List<TopicRegistration> left = topics.stream()
                .filter(topic -> state.image().deletions().keepsLogs(topic.id()))
                .toList();
        return new Decision<>(
                left.stream()
                        .flatMap(topic -> SoftDeleteDecisions.eraseLogs(state, topic.id()).stream())
                        .toList(),
                left);
    }

    /** A full disk may not store the purge, and there may be no quorum. A later restore finds that these logs are gone. */
    private List<TopicRegistration> eraseUncommitted(
            List<TopicRegistration> topics, long usableBytes, OperationError error) throws IOException {
        if (error.reason() == OperationError.Reason.SHUTTING_DOWN || reports.mayBeRestoring()) {
            return List.of();
        }
        Set<TopicId> ids = topics.stream().map(TopicRegistration::id).collect(Collectors.toSet());
        for (KeptLogs.Entry entry : kept.all()) {
            TopicId id = entry.log().partition().topicId();
            if (ids.contains(id) && cluster.newestImage().deletions().keepsLogs(id)) {
                kept.erase(entry, new DestructionReason.SpaceNeeded(id, usableBytes));
            }
        }
        return topics;
    }
}
