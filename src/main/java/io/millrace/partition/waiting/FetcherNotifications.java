package io.millrace.partition.waiting;

import java.util.ArrayList;
import java.util.List;

/**
 * An owner's notifications for the replica fetchers. They can be held during a duty cycle, so that a follower's append and the flush that
 * follows it wake the fetcher once instead of twice.
 *
 * <p>Confined to the partition owner's context. Bounded by the commands and partitions of one cycle.
 */
public final class FetcherNotifications {
    private final Completions results = new Completions();
    private final List<Runnable> positionChanges = new ArrayList<>();
    private boolean held;

    /** Adds the result of applying a fetch response. */
    public void addResult(Completion result) {
        results.add(result);
        if (!held) {
            release();
        }
    }

    /** Adds the call that reports a partition's new fetch position. */
    public void addPositionChange(Runnable report) {
        positionChanges.add(report);
        if (!held) {
            release();
        }
    }

    public void hold() {
        held = true;
    }

    /** Sends what was held, and sends later notifications at once. */
    public void release() {
        held = false;
        results.dispatch();
        positionChanges.forEach(Runnable::run);
        positionChanges.clear();
    }
}
