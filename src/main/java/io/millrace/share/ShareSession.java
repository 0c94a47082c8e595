package io.millrace.share;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What one share consumer wants of this node, so that it need not say it each time. Owned by the host of its group. */
final class ShareSession {
    private final Set<SharePlace> places = new LinkedHashSet<>();
    private final String connection;
    private int nextEpoch = 1;

    ShareSession(String connection) {
        this.connection = connection;
    }

    /** What its last beginning came over. */
    String connection() {
        return connection;
    }

    /** Takes the changes that a request brings. */
    void update(ShareRequest request) {
        places.addAll(request.added());
        request.forgotten().forEach(places::remove);
    }

    /** Whether a request is the next one; it counts from then on. */
    boolean claim(int epoch) {
        if (epoch != nextEpoch) {
            return false;
        }
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        return true;
    }

    /** Its partitions, each time beginning with another one, so that none has to wait behind a busy one. */
    List<SharePlace> inTurn() {
        List<SharePlace> order = new ArrayList<>(places);
        if (!order.isEmpty()) {
            Collections.rotate(order, -(nextEpoch % order.size()));
        }
        return order;
    }

    int size() {
        return places.size();
    }

    boolean contains(SharePlace place) {
        return places.contains(place);
    }
}
