package io.millrace.share;

import io.millrace.common.text.Amounts;
import io.millrace.config.ShareConfig;
import io.millrace.coordinator.HeapSizes;
import io.millrace.coordinator.group.watch.GroupAlert.Kind;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * What the partitions of one share group on this node have in common about dead letters: how many there may be, who had the records, and
 * the alerts. Owned by the host of the group.
 */
final class GroupLetters {
    private static final int REMEMBERED_CLIENTS = 1_000;

    private final String groupId;
    private final ShareServices services;
    private final LetterBrake brake = new LetterBrake();
    private final Set<SharePlace> waiting = new HashSet<>();
    private boolean flooded;

    /** Names of members for people, also of those that are gone. */
    private final Map<String, String> clients = new LinkedHashMap<>();

    private long clientBytes;

    GroupLetters(String groupId, ShareServices services) {
        this.groupId = groupId;
        this.services = services;
    }

    void remember(String memberId, String client) {
        forget(memberId); // So that it comes last again.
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

    /** Who a member is or was; empty when nobody knows any more. */
    String client(String memberId) {
        return clients.getOrDefault(memberId, "");
    }

    /** Whether so many records may be given up now; an alert is raised when they are too many. */
    boolean mayGiveUp(long records, ShareConfig config) {
        if (brake.admit(records, config.maxLettersPerMinute(), services.clock().monotonicMs())) {
            return true;
        }
        services.alerts()
                .raise(
                        Kind.DEAD_LETTER_FLOOD,
                        groupId,
                        "Group " + groupId + " is sending more than "
                                + Amounts.count(config.maxLettersPerMinute(), "record")
                                + " per minute to the DLQ (share.deadletter.max.per.minute). A downstream dependency of its"
                                + " consumers may be down. Further records back off for "
                                + Amounts.duration(config.backoffMaxMs()) + " and are then redelivered.");
        if (!flooded) {
            flooded = true;
            lookAgain();
        }
        return false;
    }

    private void lookAgain() {
        services.vertx().setTimer(LetterBrake.WINDOW_MS, due -> {
            if (flooded && brake.heldSince(services.clock().monotonicMs() - LetterBrake.WINDOW_MS)) {
                lookAgain();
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

    /** Letters of a partition cannot be written at the moment. */
    void stuck(SharePlace place, String message) {
        waiting.add(place);
        services.alerts().raise(Kind.DEAD_LETTERS, groupId, message);
    }

    /** Those of a partition are written again, or are not this node's any more. */
    void flowing(SharePlace place) {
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
