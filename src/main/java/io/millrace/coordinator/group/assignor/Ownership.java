package io.millrace.coordinator.group.assignor;

import io.millrace.common.Invariants;
import io.millrace.common.TopicId;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;

/** Tracks partition ownership while a uniform assignment is computed. Confined to that computation. */
final class Ownership {
    private static final Comparator<MemberLoad> LEAST_LOADED_FIRST =
            Comparator.comparingInt(MemberLoad::count).thenComparing(MemberLoad::memberId);

    private final Map<TopicId, Integer> partitionCounts;
    private final Map<TopicId, BitSet> owned = new HashMap<>();

    Ownership(Map<TopicId, Integer> partitionCounts) {
        this.partitionCounts = partitionCounts;
        partitionCounts.forEach((topic, count) -> owned.put(topic, new BitSet(count)));
    }

    /** Lets a member keep its current partitions that still exist, are still subscribed, and have no other owner. */
    void retainCurrent(MemberLoad memberLoad) {
        memberLoad.current().byTopic().forEach((topic, partitions) -> {
            if (memberLoad.isSubscribedTo(topic)) {
                partitions.forEach(partition -> take(topic, partition, memberLoad));
            }
        });
    }

    private void take(TopicId topic, int partition, MemberLoad memberLoad) {
        BitSet taken = owned.get(topic);
        if (taken != null && partition < partitionCounts.getOrDefault(topic, 0) && !taken.get(partition)) {
            taken.set(partition);
            memberLoad.add(topic, partition);
        }
    }

    /**
     * Assigns each unowned partition to the least loaded member in a rack that has a replica of it. No member gets more
     * than an equal share this way, because balance takes priority over locality.
     */
    void assignRackAware(Map<TopicId, List<MemberLoad>> subscribers, PartitionRacks racks, int memberCount) {
        int total =
                partitionCounts.values().stream().mapToInt(Integer::intValue).sum();
        int equalShare = total / Math.max(1, memberCount);
        partitionCounts.forEach((topic, count) -> {
            List<MemberLoad> candidates = subscribers.getOrDefault(topic, List.of());
            BitSet taken = owned.getOrDefault(topic, new BitSet());
            for (int partition = taken.nextClearBit(0);
                    partition < count;
                    partition = taken.nextClearBit(partition + 1)) {
                Set<String> near = racks.of(topic, partition);
                Optional<MemberLoad> nearest = candidates.stream()
                        .filter(memberLoad -> memberLoad.isInRacks(near))
                        .min(LEAST_LOADED_FIRST);
                if (nearest.isPresent() && nearest.get().count() < equalShare) {
                    take(topic, partition, nearest.get());
                }
            }
        });
    }

    /**
     * Assigns each unowned partition to the least loaded subscriber. Topics with few subscribers are the most
     * constrained and go first.
     */
    void assignUnowned(Map<TopicId, List<MemberLoad>> subscribers) {
        partitionCounts.keySet().stream()
                .sorted(Comparator.comparingInt((TopicId topic) ->
                                subscribers.getOrDefault(topic, List.of()).size())
                        .thenComparing(TopicId::toString))
                .forEach(topic -> assignUnowned(topic, subscribers.getOrDefault(topic, List.of())));
    }

    private void assignUnowned(TopicId topic, List<MemberLoad> candidates) {
        BitSet taken = owned.getOrDefault(topic, new BitSet());
        int count = partitionCounts.getOrDefault(topic, 0);
        if (candidates.isEmpty() || taken.nextClearBit(0) >= count) {
            return;
        }
        PriorityQueue<MemberLoad> leastFirst = new PriorityQueue<>(LEAST_LOADED_FIRST);
        leastFirst.addAll(candidates);
        for (int partition = taken.nextClearBit(0); partition < count; partition = taken.nextClearBit(partition)) {
            MemberLoad least = leastFirst.remove();
            take(topic, partition, least);
            leastFirst.add(least);
        }
    }

    /**
     * Moves partitions one at a time from the most loaded member to one with at least two fewer. Every move improves
     * the balance.
     */
    void balance(List<MemberLoad> loads, Map<TopicId, List<MemberLoad>> subscribers) {
        long budget =
                partitionCounts.values().stream().mapToLong(Integer::longValue).sum() * Math.max(1, loads.size());
        while (overloaded(loads).anyMatch(from -> moveOne(from, subscribers))) {
            Invariants.check(--budget >= 0, "the assignment does not converge");
        }
    }

    /** Returns the members that have at least two partitions more than another, the most loaded first. */
    private static Stream<MemberLoad> overloaded(List<MemberLoad> loads) {
        int lowest = loads.stream().mapToInt(MemberLoad::count).min().orElse(0);
        return loads.stream().filter(load -> load.count() > lowest + 1).sorted(LEAST_LOADED_FIRST.reversed());
    }

    private boolean moveOne(MemberLoad from, Map<TopicId, List<MemberLoad>> subscribers) {
        for (TopicId topic : partitionCounts.keySet()) {
            if (!from.has(topic)) {
                continue;
            }
            Optional<MemberLoad> least =
                    subscribers.getOrDefault(topic, List.of()).stream().min(LEAST_LOADED_FIRST);
            if (least.isPresent() && least.get().count() + 1 < from.count()) {
                least.get().add(topic, from.removeLast(topic));
                return true;
            }
        }
        return false;
    }
}
