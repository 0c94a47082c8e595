package io.millrace.feature.balancer.runtime;

import io.millrace.cluster.isrmap.IsrMap;
import io.millrace.common.Clock;
import io.millrace.common.Outcome;
import io.millrace.common.config.BalanceConfig;
import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.balancer.runtime.BalancerMetrics.Gauges;
import io.millrace.feature.balancer.runtime.BrokerTracker.Underloaded;
import io.millrace.feature.balancer.runtime.MoveDecisions.Committed;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.balance.BalanceSettings.Mode;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the balancer while this broker is the controller. Every second it records the moves that have ended, and at
 * every {@code balance.interval.ms} it plans a round on a worker and commits it. The moves in flight are in the
 * metadata, so the next controller continues them and counts them against its limits.
 *
 * <p>Confined to one event loop, except for {@link #status}. At most one step runs at a time.
 */
public final class Balancer {
    private static final Logger log = LoggerFactory.getLogger(Balancer.class);
    private static final long TICK_MS = 1_000;

    private final Dependencies uses;
    private final ContextInternal context;
    private final BlockingPool worker;
    private final UnderloadedBrokers underloaded;

    private boolean stepping;
    private volatile boolean stopped;

    /** Null unless this broker is the controller and has something to plan or follow. */
    private @Nullable RoundPlanner planner;

    private int plannerEpoch;
    private Optional<Round> last = Optional.empty();

    /** When the last round began, in monotonic time, and with which config. A config change starts the next at once. */
    private long roundBeganMs;

    private @Nullable BalanceConfig roundConfig;
    private Optional<Headline> error = Optional.empty();
    private @Nullable Future<Round> preview;

    /** What the balancer is built from. Immutable. */
    public record Dependencies(
            BrokerConfig startup,
            Clock clock,
            ClusterView cluster,
            MetadataCommands metadata,
            MoveDecisions decisions,
            IsrMap isrMap,
            BrokerTracker brokers,
            BalancerMetrics metrics) {}

    public Balancer(Vertx vertx, BlockingPool worker, Dependencies uses) {
        this.uses = uses;
        this.context = (ContextInternal) vertx.getOrCreateContext();
        this.worker = worker;
        this.underloaded = new UnderloadedBrokers(uses.brokers(), uses.isrMap());
    }

    /** Starts the balancer and returns the action that stops it. */
    public Runnable start() {
        long timer = context.setPeriodic(TICK_MS, tick -> tick());
        return () -> {
            stopped = true;
            context.owner().cancelTimer(timer);
        };
    }

    private void tick() {
        if (stepping) {
            return;
        }
        ClusterImage image = uses.cluster().image();
        if (!isController(image)) {
            reset();
            uses.metrics().set(Gauges.NONE);
            return;
        }
        BalanceConfig config = config(image);
        stepping = true;
        context.succeededFuture().compose(ready -> step(image, config)).onComplete(result -> {
            stepping = false;
            if (result.failed()) {
                onError(Headline.FAILED, "internal error", result.cause());
            }
            publish(uses.cluster().image(), config);
        });
    }

    private Future<Void> step(ClusterImage image, BalanceConfig config) {
        var inFlight = image.moves().inFlight().values();
        if (!inFlight.stream().allMatch(move -> MoveDecisions.isRunning(image, move))) {
            return commit(
                    state -> uses.decisions().end(state, Map.of(), uses.clock().nowMs()));
        }
        Mode mode = RoundPlanner.mode(config);
        if (mode == Mode.OFF && inFlight.isEmpty()) {
            reset();
            return context.succeededFuture();
        }
        RoundPlanner current = plannerOfThisEpoch();
        long nowMs = uses.clock().monotonicMs();
        if (config.equals(roundConfig) && nowMs - roundBeganMs < config.intervalMs()) {
            return context.succeededFuture();
        }
        roundBeganMs = nowMs;
        roundConfig = config;
        return worker.run(() -> current.next(image, config)).compose(this::run);
    }

    private RoundPlanner plannerOfThisEpoch() {
        RoundPlanner current = planner;
        if (current == null || plannerEpoch != uses.cluster().controllerEpoch()) {
            reset();
            current = newPlanner();
            planner = current;
            plannerEpoch = uses.cluster().controllerEpoch();
        }
        return current;
    }

    private RoundPlanner newPlanner() {
        return new RoundPlanner(uses.clock(), uses.isrMap(), uses.brokers());
    }

    private void reset() {
        planner = null;
        roundConfig = null;
        last = Optional.empty();
        error = Optional.empty();
    }

    /** Cancellations come second, because they change the moves in flight, which would make the plan stale. */
    private Future<Void> run(Round round) {
        last = Optional.of(round);
        if (round.starting().isEmpty()) {
            error = Optional.empty();
        }
        long nowMs = uses.clock().nowMs();
        Future<Void> started = round.starting().isEmpty()
                ? context.succeededFuture()
                : commit(state -> uses.decisions().start(state, round.image(), round.starting(), nowMs));
        return round.cancellations().isEmpty()
                ? started
                : started.compose(done -> commit(state -> uses.decisions().end(state, round.cancellations(), nowMs)));
    }

    private Future<Void> commit(MetadataCommands.Command<Committed> command) {
        return uses.metadata().submit(command).map(outcome -> {
            switch (outcome) {
                case Outcome.Done<Committed> done -> onCommitted(done.value());
                case Outcome.Refused<Committed> refused ->
                    onError(Headline.NOT_COMMITTED, refused.error().message(), null);
            }
            return null;
        });
    }

    private void onCommitted(Committed committed) {
        for (MoveRegistration move : committed.moves()) {
            move.end().ifPresent(end -> uses.metrics().recordEnd(move, end.result()));
            log.info("{}", Moves.describe(move));
        }
        if (committed.rejections().isEmpty()) {
            error = Optional.empty();
        } else {
            // The controller's message can name a topic, so it is only logged.
            onError(Headline.REJECTED, committed.rejections().get(0), null);
        }
    }

    /** Logs an error once while it lasts. */
    private void onError(Headline headline, String detail, @Nullable Throwable cause) {
        if (!stopped && !error.equals(Optional.of(headline))) {
            log.warn("A step of the balancer failed and will be retried: {}", detail, cause);
        }
        error = Optional.of(headline);
    }

    private void publish(ClusterImage image, BalanceConfig config) {
        List<Underloaded> found = underloaded.find(image, RoundPlanner.mode(config));
        underloaded.logNew(found);
        int inFlight = image.moves().inFlight().size();
        uses.metrics().set(new Gauges(headline(image, config).state(), inFlight, found.size()));
    }

    private Headline headline(ClusterImage image, BalanceConfig config) {
        if (uses.startup().cluster().isStandalone()) {
            return Headline.STANDALONE;
        }
        Mode mode = RoundPlanner.mode(config);
        Optional<Round> round = last.filter(planned -> planned.mode() == mode);
        return isController(image)
                ? Headline.of(mode, image.moves().inFlight().size(), round, error)
                : Headline.NOT_CONTROLLER;
    }

    /** Returns the state, with a preview if the balancer is off. Callable from any thread. */
    public Future<BalancerStatus> status() {
        Promise<BalancerStatus> reply = context.owner().getOrCreateContext().promise();
        context.runOnContext(arrived ->
                context.succeededFuture().compose(ready -> statusHere()).onComplete(reply));
        return reply.future();
    }

    private Future<BalancerStatus> statusHere() {
        ClusterImage image = uses.cluster().image();
        BalanceConfig config = config(image);
        Headline headline = headline(image, config);
        boolean off = headline.state() == BalancerStatus.State.OFF;
        Future<Optional<Round>> shown = off ? preview(image, config).map(Optional::of) : context.succeededFuture(last);
        return shown.map(round -> new BalancerStatus(
                config,
                headline.state(),
                headline.message(),
                underloaded.find(image, RoundPlanner.mode(config)),
                image.moves(),
                round.map(Round::lags).orElse(Map.of()),
                off,
                round.map(plan -> plan.notStarted(off)).orElse(List.of()),
                round.map(Round::waits).orElse(List.of())));
    }

    /** All requests share one preview for as long as a report lasts, because planning reads every partition. */
    private Future<Round> preview(ClusterImage image, BalanceConfig config) {
        Future<Round> known = preview;
        if (known == null) {
            known = worker.run(() -> newPlanner().preview(image, config));
            preview = known;
            known.onComplete(done -> context.setTimer(IsrMap.INTERVAL_MS, expired -> preview = null));
        }
        return known;
    }

    private boolean isController(ClusterImage image) {
        return uses.cluster().controllerEpoch() > 0
                && image.controllerId() == uses.startup().nodeId();
    }

    private BalanceConfig config(ClusterImage image) {
        return EffectiveConfigs.ofBroker(uses.startup(), image).balance();
    }
}
