package io.millrace.monitoring.clients;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a client has done on one event loop, or the sum over several loops and brokers. Immutable. */
public record ClientSnapshot(
        ClientKey key,
        int connections,
        long firstSeenMs,
        long lastSeenMs,
        long requests,
        long throttledMs,
        List<String> groups,
        List<TopicTraffic> topics,
        List<ErrorCount> errors) {
    /**
     * The record bytes that a client wrote to a topic and read from it.
     *
     * @param lastProduceMs the last attempt to write, or null if there was none
     * @param lastFetchMs the last fetch response that listed the topic, or null if there was none
     */
    public record TopicTraffic(
            String topic,
            long producedBytes,
            long consumedBytes,
            @Nullable Long lastProduceMs,
            @Nullable Long lastFetchMs) {
        TopicTraffic plus(TopicTraffic other) {
            return new TopicTraffic(
                    topic,
                    producedBytes + other.producedBytes,
                    consumedBytes + other.consumedBytes,
                    TopicTimes.latest(lastProduceMs, other.lastProduceMs),
                    TopicTimes.latest(lastFetchMs, other.lastFetchMs));
        }
    }

    /** How often the responses of one API had an error. */
    public record ErrorCount(String api, String error, long count, long lastMs) {
        ErrorCount plus(ErrorCount other) {
            return new ErrorCount(api, error, count + other.count, Math.max(lastMs, other.lastMs));
        }
    }

    public ClientSnapshot {
        groups = groups.stream().distinct().sorted().toList();
        topics = merge(topics, Comparator.comparing(TopicTraffic::topic), TopicTraffic::plus);
        errors =
                merge(errors, Comparator.comparing(ErrorCount::api).thenComparing(ErrorCount::error), ErrorCount::plus);
    }

    /** Returns one snapshot for each client, in the order of their keys. */
    public static List<ClientSnapshot> merge(List<ClientSnapshot> parts) {
        return merge(parts, Comparator.comparing(ClientSnapshot::key, ClientKey.ORDER), ClientSnapshot::plus);
    }

    private static <T> List<T> merge(List<T> parts, Comparator<T> identity, BinaryOperator<T> sum) {
        Map<T, T> merged = new TreeMap<>(identity);
        parts.forEach(part -> merged.merge(part, part, sum));
        return List.copyOf(merged.values());
    }

    private ClientSnapshot plus(ClientSnapshot other) {
        return new ClientSnapshot(
                key,
                connections + other.connections,
                Math.min(firstSeenMs, other.firstSeenMs),
                Math.max(lastSeenMs, other.lastSeenMs),
                requests + other.requests,
                throttledMs + other.throttledMs,
                concat(groups, other.groups),
                concat(topics, other.topics),
                concat(errors, other.errors));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    public ClientSnapshot filter(Predicate<String> topic, Predicate<String> group) {
        return new ClientSnapshot(
                key,
                connections,
                firstSeenMs,
                lastSeenMs,
                requests,
                throttledMs,
                groups.stream().filter(group).toList(),
                topics.stream().filter(traffic -> topic.test(traffic.topic())).toList(),
                errors);
    }
}
