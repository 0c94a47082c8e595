package io.millrace.feature.balancer.runtime;

import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.common.Clock;
import io.millrace.common.config.BalanceConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.balance.BalanceInput;
import io.millrace.metadata.balance.BalancePlan;
import io.millrace.metadata.balance.BalancePlanner;
import io.millrace.metadata.balance.BalanceSettings;
import io.millrace.metadata.balance.BalanceSettings.Mode;
import io.millrace.metadata.balance.Move;
import io.millrace.metadata.move.MoveImage;
import io.millrace.metadata.move.MoveRegistration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Plans the rounds of one controller. What it remembers between rounds only delays moves, so a new controller safely
 * starts with a new instance. Confined to the balancer's worker.
 */
final class RoundPlanner {
    /** Bounds one commit, and lets the next round find all moves of this one in the history. */
    private static final int MAX_MOVES_PER_ROUND = MoveImage.MAX_HISTORY / 2;

    private final Clock clock;
    private final IsrMap isrMap;
    private final BrokerTracker brokers;
    private final BalancePlanner planner = new BalancePlanner();
    private final LatencyGuard latency = new LatencyGuard();
    private final MoveProgress progress = new MoveProgress();
    private final ConfigAge configAge = new ConfigAge();
    private final RecentMoves recent;
    private boolean startedReplicaMoves;

    RoundPlanner(Clock clock, IsrMap isrMap, BrokerTracker brokers) {
        this.clock = clock;
        this.isrMap = isrMap;
        this.brokers = brokers;
        this.recent = new RecentMoves(clock);
    }

    static Mode mode(BalanceConfig config) {
        return Mode.valueOf(config.mode().toUpperCase(Locale.ROOT));
    }

    Round next(ClusterImage image, BalanceConfig config) {
        return mode(config) == Mode.OFF
                ? plan(image, config, Mode.MUST, this::cancellationsOnly)
                : plan(image, config, mode(config), planner::plan);
    }

    /** Returns the first round of {@code balance=on}, without the wait for an imbalance to last. */
    Round preview(ClusterImage image, BalanceConfig config) {
        return plan(image, config, Mode.OFF, input -> conditional(planner.preview(input)));
    }

    /** The waits of a preview must not read as promises. That for a broker that is down already names the mode. */
    private static BalancePlan conditional(BalancePlan preview) {
        List<BalancePlan.Wait> waits = preview.waits().stream()
                .map(wait -> wait.cause() == BalancePlan.Cause.BROKER_DOWN
                        ? wait
                        : new BalancePlan.Wait(
                                wait.cause(),
                                wait.broker(),
                                wait.example(),
                                "If the balancer were on: " + wait.explanation()))
                .toList();
        return new BalancePlan(preview.moves(), preview.cancellations(), waits);
    }

    /** Moves that were started before the balancer was turned off are still canceled if they cannot finish. */
    private BalancePlan cancellationsOnly(BalanceInput input) {
        return new BalancePlan(List.of(), planner.plan(input).cancellations(), List.of());
    }

    private Round plan(
            ClusterImage image, BalanceConfig config, Mode mode, Function<BalanceInput, BalancePlan> decide) {
        long nowMs = clock.monotonicMs();
        var inFlight = image.moves().inFlight();
        ClusterReports reports = ClusterReports.read(isrMap, image);
        BalancePlan plan = decide.apply(new BalanceInput(
                image,
                nowMs,
                reports.brokers(),
                brokers.downSinceMs(),
                inFlight.values().stream().map(Moves::planned).toList(),
                recent.update(image.moves().history(), config.cooldownMs()),
                settings(config, mode)));

        Map<MoveRegistration, String> cancellations = progress.stalled(inFlight.values(), reports.lags(), nowMs);
        for (BalancePlan.Cancellation cancellation : plan.cancellations()) {
            Optional.ofNullable(inFlight.get(cancellation.move().id()))
                    .ifPresent(move -> cancellations.put(move, cancellation.explanation()));
        }

        Optional<String> pause = latency.check(reports.produceP99Ms(), startedReplicaMoves || !inFlight.isEmpty());
        configAge.observe(image.dynamicConfigs().brokers(), nowMs);
        List<Move> starting = new ArrayList<>();
        List<Move> deferred = new ArrayList<>();
        for (Move move : plan.moves()) {
            boolean starts = starting.size() < MAX_MOVES_PER_ROUND
                    && (pause.isEmpty() || move.reason().required())
                    && (move.reason() != Move.Reason.CORDONED || hasCurrentReport(reports, move.from()));
            (starts ? starting : deferred).add(move);
        }
        startedReplicaMoves = starting.stream().anyMatch(move -> move.kind() == Move.Kind.REPLICA);
        return new Round(
                image,
                mode(config),
                starting,
                deferred,
                cancellations,
                plan.waits(),
                pause.filter(reason -> !deferred.isEmpty()),
                reports.lags());
    }

    private boolean hasCurrentReport(ClusterReports reports, int broker) {
        return Optional.ofNullable(reports.brokers().get(broker))
                .filter(report -> configAge.precedesReport(report.ageMs()))
                .isPresent();
    }

    private static BalanceSettings settings(BalanceConfig config, Mode mode) {
        BalanceSettings fixed = BalanceSettings.defaults(mode);
        return new BalanceSettings(
                mode,
                config.deadBrokerDelayMs(),
                fixed.maxReportAgeMs(),
                config.diskHighPercent(),
                config.diskLowPercent(),
                fixed.startPercent(),
                fixed.stopPercent(),
                fixed.minGainPercent(),
                fixed.minBytesPerSecond(),
                config.imbalanceDelayMs(),
                fixed.loadWindowMs(),
                config.cooldownMs(),
                fixed.maxMovesPerBroker(),
                fixed.maxBytesPerBroker());
    }
}
