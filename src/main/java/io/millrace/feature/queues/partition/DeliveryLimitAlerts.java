package io.millrace.feature.queues.partition;

import io.millrace.common.Clock;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.common.text.Amounts;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.service.RaisedAlerts;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.dlq.DeadLetterMetrics;
import io.millrace.feature.queues.state.ShareStateStore;
import io.millrace.metadata.ClusterImage;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Counts the records that reach the delivery limit on this broker, and raises an alert for their group until none has for an
 * hour, they have left its DLQ, or its queues are deleted. The alert outlives the group's state on this broker. Thread-safe because a group's entry changes atomically.
 */
public final class DeliveryLimitAlerts implements MetricsSource {
    /** Attempts that were all used within this time cannot outlast an outage. */
    static final long QUICK_MS = 30_000;

    static final long ALERT_MS = 3_600_000;

    /** The time for a record to reach the DLQ, or for its write to fail. */
    static final long DLQ_WRITE_MS = 10_000;

    /** Further groups share one counter and one alert, under an empty name. */
    private static final int MAX_GROUPS = 1_000;

    private final Clock clock;
    private final RaisedAlerts alerts;
    private final Map<String, Count> groups = new ConcurrentHashMap<>();

    /**
     * The records of one group.
     *
     * @param alerted the records since the alert was raised; 0 without an alert
     * @param queues one partition of each topic that those records are from
     * @param dlq the topic that gets all of those records; empty if one has been dropped, or has gone to another
     */
    private record Count(long total, long alerted, long latestMs, boolean quickly, List<ShareKey> queues, String dlq) {
        static final Count NONE = new Count(0, 0, 0, false, List.of(), "");

        Count withoutAlert() {
            return new Count(total, 0, latestMs, false, List.of(), "");
        }

        List<ShareKey> queuesWith(ShareKey key) {
            return queues.stream().anyMatch(known -> known.topicId().equals(key.topicId()))
                    ? queues
                    : Stream.concat(queues.stream(), Stream.of(key)).toList();
        }
    }

    public DeliveryLimitAlerts(Clock clock, RaisedAlerts alerts) {
        this.clock = clock;
        this.alerts = alerts;
    }

    void count(ShareKey key, ShareConfig config, TopicPartition source, long first, long last, boolean quickly) {
        String groupId = key.groupId();
        long records = last - first + 1;
        String dlq = config.deadLetters().isEnabled() ? config.deadLetters().topic() : "";
        groups.compute(groups.size() < MAX_GROUPS || groups.containsKey(groupId) ? groupId : "", (name, known) -> {
            Count before = Objects.requireNonNullElse(known, Count.NONE);
            Count count = new Count(
                    before.total() + records,
                    before.alerted() + records,
                    clock.monotonicMs(),
                    before.quickly() || quickly,
                    name.isEmpty() ? List.of() : before.queuesWith(key),
                    !name.isEmpty() && (before.alerted() == 0 || before.dlq().equals(dlq)) ? dlq : "");
            alerts.raise(
                    Kind.DELIVERY_LIMIT, name, message(groupId, config, count, "offset " + last + " of " + source));
            return count;
        });
    }

    private static String message(String groupId, ShareConfig config, Count count, String latest) {
        String outcome = config.deadLetters().isEnabled()
                ? "Such records go to the DLQ " + config.deadLetters().topic() + ", from which you can redrive them."
                : "Such records are dropped. To keep them, set errors.deadletterqueue.topic.name.";
        String advice = count.quickly()
                ? " All attempts were used within " + QUICK_MS / 1_000 + " seconds, so set a longer backoff:"
                        + " millrace config set --group " + groupId + " share.retry.backoff.ms="
                        + Math.max(10_000, 2L * config.backoffMs())
                : "";
        return Amounts.count(count.alerted(), "record") + " of group " + groupId + " reached the limit of "
                + config.maxDeliveries() + " deliveries (share.delivery.count.limit), most recently " + latest + ". "
                + outcome + advice;
    }

    /** Clears the alerts of groups without a recent failure, and later their counters. Call it periodically. */
    public void clearOld() {
        for (String group : groups.keySet()) {
            groups.computeIfPresent(group, (name, count) -> {
                long idleMs = clock.monotonicMs() - count.latestMs();
                if (idleMs < ALERT_MS) {
                    return count;
                }
                alerts.clear(Kind.DELIVERY_LIMIT, name);
                return idleMs > DeadLetterMetrics.IDLE_MS ? null : count.withoutAlert();
            });
        }
    }

    /** Clears the alerts of groups whose topics, or whose state in them, have been deleted. Call it periodically. */
    public void clearDeleted(ClusterImage image, ShareStateStore states) {
        groups.forEach((group, count) -> {
            if (!count.queues().isEmpty()) {
                Future.all(count.queues().stream()
                                .map(key -> exists(key, image, states))
                                .toList())
                        .onSuccess(found -> {
                            if (!found.list().contains(true)) {
                                clearIfUnchanged(group, count);
                            }
                        });
            }
        });
    }

    /**
     * Clears the alerts of groups whose records have been redriven or discarded. Call it periodically.
     *
     * @param isResolved whether a DLQ is known to have no recent unresolved record
     */
    public void clearResolved(Function<String, Future<Boolean>> isResolved) {
        groups.forEach((group, count) -> {
            boolean isWritten = clock.monotonicMs() - count.latestMs() >= DLQ_WRITE_MS
                    && !alerts.isActive(Kind.DEAD_LETTERS, group)
                    && !alerts.isActive(Kind.DEAD_LETTER_FLOOD, group);
            if (!count.dlq().isEmpty() && isWritten) {
                isResolved.apply(count.dlq()).onSuccess(resolved -> {
                    if (resolved) {
                        clearIfUnchanged(group, count);
                    }
                });
            }
        });
    }

    private static Future<Boolean> exists(ShareKey key, ClusterImage image, ShareStateStore states) {
        return image.topic(key.topicId()).isEmpty()
                ? Future.succeededFuture(false)
                : states.send(new ShareCommand.Read(key, ShareCommand.ANY_EPOCH))
                        .map(outcome -> outcome.fold(
                                state -> state.startOffset() != ShareState.UNSET,
                                error -> error.reason() != Reason.INVALID_REQUEST));
    }

    private void clearIfUnchanged(String group, Count checked) {
        groups.computeIfPresent(group, (name, count) -> {
            if (!count.equals(checked)) {
                return count;
            }
            alerts.clear(Kind.DELIVERY_LIMIT, name);
            return count.withoutAlert();
        });
    }

    @Override
    public void addTo(Exposition out) {
        out.counter(
                "millrace_share_delivery_limit_records_total",
                "Records that reached share.delivery.count.limit on this broker, by group");
        groups.forEach((group, count) -> out.sample(count.total(), "group", group));
    }
}
