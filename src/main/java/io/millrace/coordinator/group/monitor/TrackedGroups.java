package io.millrace.coordinator.group.monitor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Chooses the groups that get alerts, a lag history and metrics for each partition. Their total {@linkplain GroupView#weight weight}
 * is bounded. When there are more, groups with members come first, then those that were active most recently. Owned by the monitor.
 */
final class TrackedGroups {

    /**
     * An empty group evicts only groups that were last active this much earlier, which prevents thrashing among many
     * similar groups.
     */
    static final long EVICTION_MARGIN_MS = 600_000;

    /** The state for alerts costs as much as several partitions. */
    private static final int EXTRA_WEIGHT = 6;

    private final long maxWeight;
    private final Consumer<String> onEvicted;
    private final Map<String, Tracked> tracked = new HashMap<>();
    private final NavigableSet<Tracked> evictable =
            new TreeSet<>(Comparator.comparingLong(Tracked::activeMs).thenComparing(Tracked::groupId));
    private long weight;

    /** {@code activeMs} is when the group last had members or committed. */
    private record Tracked(String groupId, int weight, long activeMs) {}

    TrackedGroups(long maxWeight, Consumer<String> onEvicted) {
        this.maxWeight = maxWeight;
        this.onEvicted = onEvicted;
    }

    /** Returns whether the group is tracked now. */
    boolean offer(GroupLag group) {
        boolean hasMembers = !group.view().members().isEmpty();
        long activeMs = hasMembers
                ? group.checkedMs()
                : group.sinceCommitMs()
                        .map(sinceMs -> group.checkedMs() - sinceMs)
                        .orElse(0L);
        Tracked before = tracked.get(group.groupId());
        Tracked now = new Tracked(
                group.groupId(),
                EXTRA_WEIGHT + group.view().weight(),
                before == null ? activeMs : Math.max(activeMs, before.activeMs()));
        remove(group.groupId());
        if (!tryEvict(now.weight(), hasMembers ? Long.MAX_VALUE : now.activeMs() - EVICTION_MARGIN_MS)) {
            if (before != null) {
                onEvicted.accept(group.groupId());
            }
            return false;
        }
        tracked.put(now.groupId(), now);
        weight += now.weight();
        if (!hasMembers) {
            evictable.add(now);
        }
        return true;
    }

    /** Evicts groups that were last active before a time, but only if that frees enough. */
    private boolean tryEvict(int wanted, long activeBeforeMs) {
        List<String> victims = new ArrayList<>();
        long missing = weight + wanted - maxWeight;
        for (Tracked candidate : evictable) {
            if (missing <= 0 || candidate.activeMs() >= activeBeforeMs) {
                break;
            }
            victims.add(candidate.groupId());
            missing -= candidate.weight();
        }
        if (missing > 0) {
            return false;
        }
        for (String victim : victims) {
            remove(victim);
            onEvicted.accept(victim);
        }
        return true;
    }

    void remove(String groupId) {
        Tracked removed = tracked.remove(groupId);
        if (removed != null) {
            evictable.remove(removed);
            weight -= removed.weight();
        }
    }
}
