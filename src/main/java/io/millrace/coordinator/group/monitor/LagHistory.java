package io.millrace.coordinator.group.monitor;

import io.millrace.common.TopicPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The recent lag samples of the groups that one broker coordinates. Owned by the monitor. A group has no sample for a
 * round in which it was not checked.
 *
 * <p>The numbers of samples, groups and total partitions are bounded, at 8 bytes per sample. Groups beyond the limit
 * have no history. Partitions beyond the limit have none of their own, but count toward their group's total.
 */
public final class LagHistory {
    private static final long UNKNOWN = -1;

    private final int maxGroups;
    private final int maxPartitions;
    private final long[] timesMs;
    private final Map<String, Rings> groups = new HashMap<>();
    private final Set<String> withoutMembers = new LinkedHashSet<>();
    private int partitionCount;
    private long roundCount;

    /** Creates a history of at most {@code looks} samples. */
    public LagHistory(int looks, int maxGroups, int maxPartitions) {
        this.timesMs = new long[looks];
        this.maxGroups = maxGroups;
        this.maxPartitions = maxPartitions;
    }

    /** The ring buffers of one group, which share one write index. */
    private final class Rings {
        private final long[] sum = emptyRing();
        private final Map<TopicPartition, long[]> partitions = new HashMap<>();

        /** The number of rounds that had begun when the rings were last written. */
        private long written = roundCount;

        /** Clears the slots of skipped rounds, which still hold values from an earlier lap. */
        private void clearSkipped() {
            for (long look = Math.max(written, roundCount - timesMs.length); look < roundCount; look++) {
                int place = slotOf(look);
                sum[place] = UNKNOWN;
                partitions.values().forEach(ring -> ring[place] = UNKNOWN);
            }
            written = roundCount;
        }

        private void write(int place, GroupLag look) {
            clearSkipped();
            sum[place] = look.lag();
            Map<TopicPartition, Long> lags = new HashMap<>();
            look.partitions()
                    .forEach(partition ->
                            lags.put(partition.partition(), partition.lag().orElse(UNKNOWN)));
            partitionCount -= partitions.size();
            partitions.keySet().retainAll(lags.keySet());
            partitionCount += partitions.size();
            lags.forEach((partition, lag) -> {
                if (!partitions.containsKey(partition) && partitionCount < maxPartitions) {
                    partitions.put(partition, emptyRing());
                    partitionCount++;
                }
                long[] ring = partitions.get(partition);
                if (ring != null) {
                    ring[place] = lag;
                }
            });
        }
    }

    private long[] emptyRing() {
        long[] ring = new long[timesMs.length];
        Arrays.fill(ring, UNKNOWN);
        return ring;
    }

    public void beginRound(long nowMs) {
        if (roundCount > 0 && nowMs <= timesMs[slotOf(roundCount - 1)]) {
            clear(); // The clock went backward. Charts need increasing timestamps.
        }
        timesMs[slotOf(roundCount++)] = nowMs;
    }

    /** Records the lag of a group in the current round. */
    public void observe(GroupLag look) {
        if (!look.view().members().isEmpty()) {
            evictFor(look);
        }
        if (groups.size() < maxGroups || groups.containsKey(look.groupId())) {
            groups.computeIfAbsent(look.groupId(), id -> new Rings()).write(slotOf(roundCount - 1), look);
            if (look.view().members().isEmpty()) {
                withoutMembers.add(look.groupId());
            }
        }
    }

    /** Groups with members evict the groups that have been empty the longest. */
    private void evictFor(GroupLag look) {
        withoutMembers.remove(look.groupId());
        Rings known = groups.get(look.groupId());
        int wantedGroups = known == null ? 1 : 0;
        int wantedPartitions = look.partitions().size() - (known == null ? 0 : known.partitions.size());
        boolean fits = look.partitions().size() <= maxPartitions;
        while (!withoutMembers.isEmpty()
                && (groups.size() + wantedGroups > maxGroups
                        || (fits && partitionCount + wantedPartitions > maxPartitions))) {
            remove(withoutMembers.iterator().next());
        }
    }

    public void remove(String groupId) {
        Rings rings = groups.remove(groupId);
        withoutMembers.remove(groupId);
        partitionCount -= rings == null ? 0 : rings.partitions.size();
    }

    private void clear() {
        withoutMembers.clear();
        groups.clear();
        partitionCount = 0;
        roundCount = 0;
    }

    private int slotOf(long look) {
        return (int) (look % timesMs.length);
    }

    /**
     * Returns a group's history in the matching topics, with the partitions that had the highest lag at the latest
     * check.
     */
    public LagSeries of(String groupId, int mostPartitions, Predicate<String> topics) {
        Rings rings = groups.get(groupId);
        if (rings == null) {
            return LagSeries.NONE;
        }
        List<Integer> places = new ArrayList<>();
        for (long look = Math.max(0, roundCount - timesMs.length); look < rings.written; look++) {
            if (rings.sum[slotOf(look)] != UNKNOWN) {
                places.add(slotOf(look));
            }
        }
        int latest = slotOf(rings.written - 1);
        Map<TopicPartition, List<Optional<Long>>> partitions = new LinkedHashMap<>();
        List<Map.Entry<TopicPartition, long[]>> seen = rings.partitions.entrySet().stream()
                .filter(ring -> topics.test(ring.getKey().topic()))
                .toList();
        boolean whole = seen.size() == rings.partitions.size();
        seen.stream()
                .sorted(Comparator.comparingLong((Map.Entry<TopicPartition, long[]> ring) -> -ring.getValue()[latest])
                        .thenComparing(ring -> ring.getKey().toString()))
                .limit(mostPartitions)
                .forEach(ring -> partitions.put(
                        ring.getKey(),
                        places.stream()
                                .map(place -> known(ring.getValue()[place]))
                                .toList()));
        return new LagSeries(
                places.stream().map(place -> timesMs[place]).toList(),
                places.stream()
                        .map(place -> whole ? rings.sum[place] : sum(seen, place))
                        .toList(),
                partitions);
    }

    private static long sum(List<Map.Entry<TopicPartition, long[]>> rings, int place) {
        return rings.stream()
                .mapToLong(ring -> Math.max(0, ring.getValue()[place]))
                .sum();
    }

    private static Optional<Long> known(long lag) {
        return lag == UNKNOWN ? Optional.empty() : Optional.of(lag);
    }
}
