package io.millrace.coordinator.group.assignor;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Assigns partitions to the members of a share group, where several members may share a partition. Every member gets a
 * partition and every partition gets a subscriber, with as little sharing as possible. Existing assignments are kept
 * where they fit. Stateless.
 */
public final class SimpleAssignor {
    public static final String NAME = "simple";

    /**
     * Computes the assignment by member ID.
     *
     * @param partitions the available partitions, by topic
     */
    public Map<String, PartitionSet> assign(List<Assignee> members, Map<TopicId, ? extends Set<Integer>> partitions) {
        Map<PartitionId, Set<String>> sharers = new LinkedHashMap<>();
        Map<String, List<PartitionId>> given = new LinkedHashMap<>();
        members.stream().map(Assignee::memberId).sorted().forEach(id -> given.put(id, new ArrayList<>()));
        partitions.forEach((topic, numbers) ->
                new TreeSet<>(numbers).forEach(number -> sharers.put(new PartitionId(topic, number), new TreeSet<>())));
        Map<String, Assignee> byId = new HashMap<>();
        members.forEach(member -> byId.put(member.memberId(), member));
        if (members.isEmpty() || sharers.isEmpty()) {
            return toPartitionSets(given);
        }
        int mostSharers = divideRoundingUp(members.size(), sharers.size());
        int mostPlaces = divideRoundingUp(sharers.size(), members.size());
        retainCurrent(byId, sharers, given, mostSharers, mostPlaces);
        sharers.forEach((place, own) -> {
            if (own.isEmpty()) {
                assignToLeastLoaded(place, own, given, byId);
            }
        });
        given.forEach((id, own) -> {
            Assignee member = byId.get(id);
            if (own.isEmpty() && member != null) {
                assignLeastShared(member, own, sharers);
            }
        });
        return toPartitionSets(given);
    }

    private static int divideRoundingUp(int what, int over) {
        return (what + over - 1) / over;
    }

    private static void retainCurrent(
            Map<String, Assignee> members,
            Map<PartitionId, Set<String>> sharers,
            Map<String, List<PartitionId>> given,
            int mostSharers,
            int mostPlaces) {
        given.forEach((id, own) -> {
            Assignee member = members.get(id);
            sharers.forEach((place, with) -> {
                boolean fits = member != null
                        && member.topics().contains(place.topicId())
                        && member.current().contains(place.topicId(), place.partition())
                        && with.size() < mostSharers
                        && own.size() < mostPlaces;
                if (fits) {
                    own.add(place);
                    with.add(id);
                }
            });
        });
    }

    /** Assigns the partition to the member with the fewest partitions. */
    private static void assignToLeastLoaded(
            PartitionId place,
            Set<String> sharers,
            Map<String, List<PartitionId>> given,
            Map<String, Assignee> members) {
        given.keySet().stream()
                .filter(id ->
                        members.containsKey(id) && members.get(id).topics().contains(place.topicId()))
                .min(Comparator.comparingInt(
                        id -> given.getOrDefault(id, List.of()).size()))
                .ifPresent(id -> {
                    given.getOrDefault(id, new ArrayList<>()).add(place);
                    sharers.add(id);
                });
    }

    /** Assigns the member the partition that the fewest members share. */
    private static void assignLeastShared(
            Assignee member, List<PartitionId> own, Map<PartitionId, Set<String>> sharers) {
        sharers.entrySet().stream()
                .filter(entry -> member.topics().contains(entry.getKey().topicId()))
                .min(Comparator.comparingInt(entry -> entry.getValue().size()))
                .ifPresent(entry -> {
                    own.add(entry.getKey());
                    entry.getValue().add(member.memberId());
                });
    }

    private static Map<String, PartitionSet> toPartitionSets(Map<String, List<PartitionId>> given) {
        Map<String, PartitionSet> sets = new HashMap<>();
        given.forEach((id, own) -> {
            PartitionSet.Builder builder = PartitionSet.builder();
            own.forEach(place -> builder.add(place.topicId(), place.partition()));
            sets.put(id, builder.build());
        });
        return sets;
    }
}
