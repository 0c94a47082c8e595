package io.millrace.feature.balancer.http;

import io.millrace.common.TopicPartition;
import io.millrace.feature.balancer.http.BalanceReport.Move;
import io.millrace.feature.balancer.http.BalanceReport.Moves;
import io.millrace.feature.balancer.http.BalanceReport.UnderloadedBroker;
import io.millrace.feature.balancer.http.BalanceReport.WaitReason;
import io.millrace.feature.balancer.runtime.BalancerStatus;
import io.millrace.feature.balancer.runtime.BrokerTracker.Underloaded;
import io.millrace.metadata.balance.BalancePlan.Wait;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.move.MoveRegistration.End;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Renders the balancer's status for one caller. Immutable.
 *
 * @param canSeeTopic selects the topics whose moves are listed
 * @param limit the maximum length of each list of moves
 */
record BalanceJson(Predicate<String> canSeeTopic, int limit) {
    BalanceReport of(BalancerStatus status, int nodeId) {
        List<MoveRegistration> inFlight = status.moves().inFlight().values().stream()
                .sorted(Comparator.comparingLong(MoveRegistration::startedMs)
                        .thenComparing(MoveRegistration::topic)
                        .thenComparingInt(move -> move.partition().partition()))
                .toList();
        List<MoveRegistration> newestFirst = new ArrayList<>(status.moves().history());
        Collections.reverse(newestFirst);
        return new BalanceReport(
                status.config().mode(),
                name(status.state()),
                status.message(),
                status.config().bytesPerSecond(),
                status.underloaded().stream().map(BalanceJson::underloaded).toList(),
                status.waits().stream().map(this::waitReason).toList(),
                moves(
                        inFlight,
                        move -> move(move, move.startedMs(), status.lags().get(move)),
                        null),
                moves(status.planned(), move -> move(move, null, null), status.preview()),
                moves(newestFirst, move -> move(move, move.startedMs(), null), null),
                nodeId);
    }

    private Moves moves(
            List<MoveRegistration> moves, Function<MoveRegistration, Move> convert, @Nullable Boolean preview) {
        List<MoveRegistration> visible =
                moves.stream().filter(move -> canSeeTopic.test(move.topic())).toList();
        return new Moves(
                visible.size(), visible.stream().limit(limit).map(convert).toList(), preview);
    }

    private static Move move(MoveRegistration move, @Nullable Long startedMs, @Nullable Long lag) {
        return new Move(
                move.topic(),
                move.partition().partition(),
                move.adding().isEmpty() ? "leader" : "replica",
                move.from(),
                move.to(),
                move.sizeBytes(),
                move.reason(),
                move.explanation(),
                startedMs,
                lag,
                move.end().map(End::timeMs).orElse(null),
                move.end().map(end -> name(end.result())).orElse(null),
                move.end()
                        .map(End::message)
                        .filter(message -> !message.isEmpty())
                        .orElse(null));
    }

    private WaitReason waitReason(Wait wait) {
        Optional<TopicPartition> example = wait.example().filter(partition -> canSeeTopic.test(partition.topic()));
        return new WaitReason(
                name(wait.cause()),
                wait.broker().orElse(null),
                example.map(one -> one.topic() + "-" + one.partition()).orElse(null),
                wait.explanation());
    }

    private static UnderloadedBroker underloaded(Underloaded broker) {
        return new UnderloadedBroker(broker.broker(), broker.replicas(), broker.meanReplicas(), broker.message());
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
