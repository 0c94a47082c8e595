package io.millrace.cluster.rpc;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The items of a request, such as partitions, grouped by the broker that serves each. Immutable. */
public final class PeerSplit<T> {
    private final List<Outcome<Integer>> brokers = new ArrayList<>();
    private final Map<Integer, List<T>> parts = new LinkedHashMap<>();

    /** @param brokerOf returns an item's broker, or why it has none */
    public PeerSplit(List<T> items, Function<T, Outcome<Integer>> brokerOf) {
        for (T item : items) {
            Outcome<Integer> broker = brokerOf.apply(item);
            brokers.add(broker);
            if (broker instanceof Outcome.Done<Integer> known) {
                parts.computeIfAbsent(known.value(), first -> new ArrayList<>()).add(item);
            }
        }
    }

    /** Returns a new map with the items of each broker, in their order. */
    public Map<Integer, List<T>> parts() {
        return new LinkedHashMap<>(parts);
    }

    /**
     * Sends each broker its part, and returns one result for each item, in the order of the items.
     *
     * @param send returns one result for each item of a part
     * @param failed returns the result of an item that has no broker, or whose broker returned an error for the whole part
     */
    public <R> Future<List<R>> send(
            BiFunction<Integer, List<T>, Future<Outcome<List<R>>>> send, Function<OperationError, R> failed) {
        Map<Integer, Future<Outcome<Iterator<R>>>> calls = new LinkedHashMap<>();
        parts.forEach((broker, part) -> calls.put(
                broker,
                send.apply(broker, part).map(outcome -> outcome.flatMap(results -> match(broker, part, results)))));
        return Future.all(List.copyOf(calls.values()))
                .map(all -> brokers.stream()
                        .map(broker -> broker.flatMap(node ->
                                        Objects.requireNonNull(calls.get(node)).result())
                                .<R>fold(Iterator::next, failed))
                        .toList());
    }

    private static <R> Outcome<Iterator<R>> match(int broker, List<?> part, List<R> results) {
        return results.size() == part.size()
                ? Outcome.done(results.iterator())
                : Outcome.refused(
                        Reason.UNKNOWN_SERVER_ERROR,
                        "Broker " + broker + " returned " + results.size() + " results for " + part.size() + " items.");
    }
}
