package io.millrace.coordinator.group.streams;

import io.millrace.coordinator.group.command.StreamsGroupHeartbeat.EndpointPartitions;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.StreamsTopology.Subtopology;
import io.millrace.coordinator.group.streams.task.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Maps partitions to interactive query endpoints, so that application instances can locate each other's state.
 * Stateless.
 */
final class StreamsEndpoints {
    private StreamsEndpoints() {}

    static List<EndpointPartitions> of(StreamsGroup group, TopologyPlan plan, TopicCatalog catalog) {
        List<EndpointPartitions> endpoints = new ArrayList<>();
        for (StreamsMember member : group.members()) {
            member.spec().endpoint().ifPresent(endpoint -> {
                List<TaskId> copies =
                        new ArrayList<>(member.assignment().assigned().standby());
                copies.addAll(member.assignment().assigned().warmup());
                endpoints.add(new EndpointPartitions(
                        endpoint,
                        read(member.assignment().assigned().active(), plan, catalog),
                        read(copies, plan, catalog)));
            });
        }
        return endpoints;
    }

    private static SortedMap<String, List<Integer>> read(
            Collection<TaskId> tasks, TopologyPlan plan, TopicCatalog catalog) {
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        for (TaskId task : tasks) {
            List<String> topics = plan.topology()
                    .part(task.subtopology())
                    .map(Subtopology::reads)
                    .orElse(List.of());
            for (String topic : topics) {
                int count = catalog.byName(topic)
                        .map(TopicCatalog.Topic::partitionCount)
                        .orElse(0);
                if (task.partition() < count) {
                    partitions.computeIfAbsent(topic, _ -> new ArrayList<>()).add(task.partition());
                }
            }
        }
        return partitions;
    }
}
