package io.millrace.feature.queues.partition;

import io.millrace.common.PartitionId;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.common.text.Amounts;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.feature.queues.coordinator.LockOwners;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The DLQ state shared by one share group's partitions on this broker: the rate limit, the client names of members, and
 * the alerts. Owned by the group's {@link HostedShareGroup}.
 */
final class GroupDeadLetterState {
    private static final int REMEMBERED_CLIENTS = 1_000;

    private final String groupId;
    private final ShareServices services;
    private final DeadLetterRateLimiter rateLimiter = new DeadLetterRateLimiter();
    private final Set<PartitionId> waiting = new HashSet<>();
    private boolean flooded;

    /** Human-readable client names by member ID, including members that have left. */
    private final Map<String, String> clients = new LinkedHashMap<>();

    private long clientBytes;

    GroupDeadLetterState(String groupId, ShareServices services) {
        this.groupId = groupId;
        this.services = services;
    }

    void remember(String memberId, String client) {
        forget(memberId); // Move it to the end of the eviction order.
        clients.put(memberId, client);
        clientBytes += sizeOf(memberId, client);
        if (clients.size() > REMEMBERED_CLIENTS) {
            forget(clients.keySet().iterator().next());
        }
    }

    private void forget(String memberId) {
        String client = clients.remove(memberId);
        clientBytes -= client == null ? 0 : sizeOf(memberId, client);
    }

    private static long sizeOf(String memberId, String client) {
        return HeapSizes.MAP_ENTRY + HeapSizes.of(memberId) + HeapSizes.of(client);
    }

    long heapBytes() {
        return clientBytes;
    }

    /** Returns a member's client name, or an empty string if it is no longer known. */
    String client(String memberId) {
        return clients.getOrDefault(LockOwners.consumerOf(memberId), "");
    }

    /** Returns whether this many records may be sent to the DLQ now. Raises an alert if the rate limit is exceeded. */
    boolean mayDeadLetter(long records, ShareConfig config) {
        if (rateLimiter.admit(
                records, config.maxDeadLettersPerMinute(), services.clock().monotonicMs())) {
            return true;
        }
        services.alerts()
                .raise(
                        Kind.DEAD_LETTER_FLOOD,
                        groupId,
                        "Group " + groupId + " is sending more than "
                                + Amounts.count(config.maxDeadLettersPerMinute(), "record")
                                + " per minute to the DLQ (share.deadletter.max.per.minute). A downstream dependency of its"
                                + " consumers may be down. Further records back off for "
                                + Amounts.duration(config.backoffMaxMs()) + " and are then redelivered.");
        if (!flooded) {
            flooded = true;
            recheck();
        }
        return false;
    }

    /** Takes back records that {@link #mayDeadLetter} has admitted, but that were not written. */
    void refund(long records) {
        rateLimiter.refund(records);
    }

    private void recheck() {
        services.vertx().setTimer(DeadLetterRateLimiter.WINDOW_MS, due -> {
            if (flooded
                    && rateLimiter.throttledSince(services.clock().monotonicMs() - DeadLetterRateLimiter.WINDOW_MS)) {
                recheck();
            } else {
                endFlood();
            }
        });
    }

    private void endFlood() {
        if (flooded) {
            flooded = false;
            services.alerts().clear(Kind.DEAD_LETTER_FLOOD, groupId);
        }
    }

    /** Raises the alert that a partition's DLQ writes are failing. */
    void onWriteFailure(PartitionId place, String message) {
        waiting.add(place);
        services.alerts().raise(Kind.DEAD_LETTERS, groupId, message);
    }

    /** Records that a partition's DLQ writes succeed again, or that this broker no longer leads it. */
    void onWriteRecovered(PartitionId place) {
        if (waiting.remove(place) && waiting.isEmpty()) {
            services.alerts().clear(Kind.DEAD_LETTERS, groupId);
        }
    }

    void stop() {
        endFlood();
        if (!waiting.isEmpty()) {
            waiting.clear();
            services.alerts().clear(Kind.DEAD_LETTERS, groupId);
        }
    }
}
