package io.millrace.http.cluster;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * The indexes of a request's partitions, grouped by leader. Unknown and leaderless partitions are assigned to the local
 * broker, which produces the error. Immutable once built.
 */
public record PartitionsByLeader(Map<Integer, List<Integer>> indexesByNode) {
    static PartitionsByLeader of(ClusterImage image, int ownNodeId, List<RequestedPartition> places) {
        Map<Integer, List<Integer>> groups = new LinkedHashMap<>();
        for (int index = 0; index < places.size(); index++) {
            groups.computeIfAbsent(leaderOf(image, ownNodeId, places.get(index)), node -> new ArrayList<>())
                    .add(index);
        }
        return new PartitionsByLeader(groups);
    }

    /**
     * Sends each broker its part of a request.
     *
     * @param question returns the results for the given indexes, in order, from the given leader
     * @return all results in request order
     */
    <T> Future<List<T>> sendToLeaders(BiFunction<Integer, List<Integer>, Future<List<T>>> question) {
        Map<List<Integer>, Future<List<T>>> parts = new LinkedHashMap<>();
        indexesByNode.forEach((node, indexes) -> parts.put(indexes, question.apply(node, indexes)));
        return Future.all(List.copyOf(parts.values())).map(all -> inOrder(parts));
    }

    private static <T> List<T> inOrder(Map<List<Integer>, Future<List<T>>> parts) {
        SortedMap<Integer, T> answers = new TreeMap<>();
        parts.forEach((indexes, part) -> {
            Iterator<T> next = part.result().iterator();
            indexes.forEach(index -> answers.put(index, next.next()));
        });
        return List.copyOf(answers.values());
    }

    /** A partition named in a request. */
    record RequestedPartition(TopicId topicId, String topic, int partition) {}

    /** Returns the broker to which a request for the partition is sent. */
    public static int leaderOf(ClusterImage image, int ownNodeId, PartitionId partition) {
        return leaderOf(image, ownNodeId, new RequestedPartition(partition.topicId(), "", partition.partition()));
    }

    static int leaderOf(ClusterImage image, int ownNodeId, RequestedPartition place) {
        return (place.topicId().equals(TopicId.ZERO) ? image.topic(place.topic()) : image.topic(place.topicId()))
                .flatMap(topic -> topic.partition(place.partition()))
                .filter(PartitionRegistration::hasLeader)
                .map(PartitionRegistration::leader)
                .orElse(ownNodeId);
    }
}
