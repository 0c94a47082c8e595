package io.millrace.http.cluster;

import io.millrace.http.json.ApiJson;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The merged results of several brokers. Immutable.
 *
 * @param unresponsive the brokers that did not respond or returned an error
 */
public record Gathered<T>(List<T> results, List<Integer> unresponsive) {
    public Gathered {
        results = List.copyOf(results);
        unresponsive = List.copyOf(unresponsive);
    }

    /** Binds results that are JSON objects. Some responses mix several kinds of objects. */
    public <R> List<R> as(Class<R> type) {
        return results.stream()
                .map(result -> ApiJson.convert((JsonObject) result, type))
                .toList();
    }

    public List<T> sortedBy(ToIntFunction<T> key) {
        return results.stream().sorted(Comparator.comparingInt(key)).toList();
    }

    /** Returns whether every leader of a topic has responded, so that a sum over the results is the topic's total. */
    public boolean coversAllLeaders(TopicRegistration topic) {
        return topic.partitions().stream()
                .allMatch(partition -> partition.hasLeader() && !unresponsive.contains(partition.leader()));
    }

    Gathered<T> without(Stream<Integer> nodes) {
        return new Gathered<>(
                results,
                Stream.concat(unresponsive.stream(), nodes).distinct().sorted().toList());
    }
}
