package io.millrace.feature.balancer.http;

import io.millrace.common.TopicPartition;
import io.millrace.feature.balancer.runtime.BalancerStatus;
import io.millrace.feature.balancer.runtime.BrokerTracker.Underloaded;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.End;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Renders the balancer's status for one caller. Immutable.
 *
 * @param canSeeTopic selects the topics whose moves are listed
 * @param limit the maximum length of each list of moves
 */
record BalanceJson(Predicate<String> canSeeTopic, int limit) {
    JsonObject of(BalancerStatus status) {
        List<MoveRegistration> inFlight = status.moves().inFlight().values().stream()
                .sorted(Comparator.comparingLong(MoveRegistration::startedMs)
                        .thenComparing(MoveRegistration::topic)
                        .thenComparingInt(move -> move.partition().partition()))
                .toList();
        List<MoveRegistration> newestFirst = new ArrayList<>(status.moves().history());
        Collections.reverse(newestFirst);
        return new JsonObject()
                .put("mode", status.config().mode())
                .put("state", name(status.state()))
                .put("message", status.message())
                .put("bytes_per_second", status.config().bytesPerSecond())
                .put("underloaded", array(status.underloaded(), BalanceJson::underloaded))
                .put("waits", array(status.waits(), this::waitReason))
                .put(
                        "in_flight",
                        moves(
                                inFlight,
                                move -> started(move).put("lag", status.lags().get(move))))
                .put("plan", moves(status.planned(), BalanceJson::move).put("preview", status.preview()))
                .put("history", moves(newestFirst, BalanceJson::ended));
    }

    private JsonObject moves(List<MoveRegistration> moves, Function<MoveRegistration, JsonObject> toJson) {
        List<MoveRegistration> visible =
                moves.stream().filter(move -> canSeeTopic.test(move.topic())).toList();
        return new JsonObject()
                .put("total", visible.size())
                .put("moves", array(visible.subList(0, Math.min(limit, visible.size())), toJson));
    }

    private static JsonObject move(MoveRegistration move) {
        return new JsonObject()
                .put("topic", move.topic())
                .put("partition", move.partition().partition())
                .put("kind", move.adding().isEmpty() ? "leader" : "replica")
                .put("from", new JsonArray(move.from()))
                .put("to", new JsonArray(move.to()))
                .put("size_bytes", move.sizeBytes())
                .put("reason", move.reason())
                .put("explanation", move.explanation());
    }

    private static JsonObject started(MoveRegistration move) {
        return move(move).put("started_ms", move.startedMs());
    }

    private static JsonObject ended(MoveRegistration move) {
        End end = move.end().orElseThrow();
        return started(move)
                .put("ended_ms", end.timeMs())
                .put("result", name(end.result()))
                .put("message", end.message().isEmpty() ? null : end.message());
    }

    private JsonObject waitReason(Wait wait) {
        Optional<TopicPartition> example = wait.example().filter(partition -> canSeeTopic.test(partition.topic()));
        return new JsonObject()
                .put("cause", name(wait.cause()))
                .put("broker", wait.broker().orElse(null))
                .put(
                        "example",
                        example.map(one -> one.topic() + "-" + one.partition()).orElse(null))
                .put("explanation", wait.explanation());
    }

    private static JsonObject underloaded(Underloaded broker) {
        return new JsonObject()
                .put("broker", broker.broker())
                .put("replicas", broker.replicas())
                .put("mean_replicas", broker.meanReplicas())
                .put("message", broker.message());
    }

    private static <T> JsonArray array(List<T> values, Function<T, JsonObject> toJson) {
        return new JsonArray(values.stream().map(toJson).toList());
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
