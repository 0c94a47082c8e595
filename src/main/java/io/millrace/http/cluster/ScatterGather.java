package io.millrace.http.cluster;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sends a request to every broker and merges the responses (scatter-gather). Thread-safe because it has no state of its
 * own.
 */
public final class ScatterGather {
    /** The description of a response field that holds {@link Gathered#unresponsive}. */
    public static final String UNRESPONSIVE =
            "IDs of the brokers that did not respond. If any are listed, the result may be incomplete";

    private final ForwardedRequests forwarded;
    private final ClusterView cluster;
    private final long timeoutMs;

    public ScatterGather(ForwardedRequests forwarded, ClusterView cluster, long timeoutMs) {
        this.forwarded = forwarded;
        this.cluster = cluster;
        this.timeoutMs = timeoutMs;
    }

    /** Registers a local handler of a client's request, which returns records. */
    public <T> void serve(String name, Function<ApiRequest, Future<List<T>>> own) {
        register(name, request -> own.apply(request).map(ApiReply::ok));
    }

    public <T> void serveSync(String name, Function<ApiRequest, List<T>> own) {
        serve(name, request -> Future.succeededFuture(own.apply(request)));
    }

    /** Registers an asynchronous local handler. */
    public void register(String name, ApiHandler own) {
        forwarded.register(name, own);
    }

    /** Queries every reachable broker. */
    public Future<Gathered<JsonObject>> query(String name, ApiRequest request) {
        return query(name, request, reachable());
    }

    List<Integer> reachable() {
        return cluster.image().reachableBrokers().stream()
                .map(BrokerRegistration::nodeId)
                .sorted()
                .toList();
    }

    /** Queries every reachable node about itself. Registered nodes that are down count as unanswered. */
    public Future<Gathered<JsonObject>> queryAll(String name, ApiRequest request) {
        Stream<Integer> down = unreachable();
        return query(name, request).map(answers -> answers.without(down));
    }

    /** Returns the brokers that are down now. */
    Stream<Integer> unreachable() {
        return cluster.image().brokers().values().stream()
                .filter(broker -> !broker.reachable())
                .map(BrokerRegistration::nodeId);
    }

    /**
     * Queries every reachable node for what is kept in some topics, such as the groups in {@code __consumer_offsets}. No node reports
     * an offline partition, so the nodes that hold one count as unanswered.
     */
    public Future<Gathered<JsonObject>> queryLeaders(String name, ApiRequest request, String... topics) {
        ClusterImage image = cluster.image();
        return query(name, request).map(answers -> answers.without(holdersOfOffline(image, topics)));
    }

    private static Stream<Integer> holdersOfOffline(ClusterImage image, String... topics) {
        return Stream.of(topics).flatMap(topic -> image.topic(topic).stream()).flatMap(ScatterGather::holdersOfOffline);
    }

    /** Queries only the leaders of a topic. The nodes that hold one of its offline partitions count as unanswered. */
    public Future<Gathered<JsonObject>> queryLeadersOf(String name, ApiRequest request, TopicRegistration topic) {
        List<Integer> leaders = topic.partitions().stream()
                .filter(PartitionRegistration::hasLeader)
                .map(PartitionRegistration::leader)
                .distinct()
                .sorted()
                .toList();
        return query(name, request, leaders).map(answers -> answers.without(holdersOfOffline(topic)));
    }

    private static Stream<Integer> holdersOfOffline(TopicRegistration topic) {
        return topic.partitions().stream()
                .filter(partition -> !partition.hasLeader())
                .flatMap(partition -> (partition.isr().isEmpty() ? partition.replicas() : partition.isr()).stream());
    }

    /** Queries the given brokers. */
    public Future<Gathered<JsonObject>> query(String name, ApiRequest request, List<Integer> nodes) {
        return gather(
                nodes,
                node -> forwarded
                        .onNode(node, name, request, timeoutMs)
                        .map(reply -> reply.requireSuccess().body().toJsonArray().stream()
                                .map(JsonObject.class::cast)
                                .toList()));
    }

    /** Registers this broker's handler of a call. Its results are not filtered by permissions. */
    public <Q, T> void serve(BrokerCall<Q, List<T>> call, Function<Q, Future<List<T>>> own) {
        forwarded.register(call, (argument, caller) -> own.apply(argument));
    }

    public <Q, T> void serveSync(BrokerCall<Q, List<T>> call, Function<Q, List<T>> own) {
        serve(call, argument -> Future.succeededFuture(own.apply(argument)));
    }

    /** Calls every reachable broker. */
    public <Q, T> Future<Gathered<T>> query(BrokerCall<Q, List<T>> call, Q argument) {
        return query(call, argument, reachable());
    }

    /** Like {@link #queryAll(String, ApiRequest)}. */
    public <Q, T> Future<Gathered<T>> queryAll(BrokerCall<Q, List<T>> call, Q argument) {
        Stream<Integer> down = unreachable();
        return query(call, argument).map(found -> found.without(down));
    }

    /** Like {@link #queryLeaders(String, ApiRequest, String...)}. */
    public <Q, T> Future<Gathered<T>> queryLeaders(BrokerCall<Q, List<T>> call, Q argument, String... topics) {
        ClusterImage image = cluster.image();
        return query(call, argument).map(found -> found.without(holdersOfOffline(image, topics)));
    }

    /** Calls the given brokers. */
    public <Q, T> Future<Gathered<T>> query(BrokerCall<Q, List<T>> call, Q argument, List<Integer> nodes) {
        return gather(nodes, node -> forwarded.call(node, call, argument, timeoutMs));
    }

    private static <T> Future<Gathered<T>> gather(List<Integer> nodes, Function<Integer, Future<List<T>>> query) {
        return PeerCalls.gather(
                        nodes, node -> query.apply(node).map(Optional::of).otherwise(Optional.empty()))
                .map(responses -> new Gathered<>(
                        nodes.stream()
                                .flatMap(node -> responses.getOrDefault(node, List.of()).stream())
                                .toList(),
                        nodes.stream()
                                .filter(node -> !responses.containsKey(node))
                                .toList()));
    }
}
