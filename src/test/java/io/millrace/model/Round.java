package io.millrace.model;

import io.millrace.model.cluster.Action;
import io.millrace.model.cluster.Brokers;
import io.millrace.model.cluster.Life;
import io.millrace.model.cluster.Restarts;
import io.millrace.model.state.Violation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs sequences concurrently on the same brokers, each with its own thread and topic. */
final class Round {
    private final Brokers brokers;
    private final Restarts restarts;
    private final Consumer<Failure> listener;

    private Round(Brokers brokers, Restarts restarts, Consumer<Failure> listener) {
        this.brokers = brokers;
        this.restarts = restarts;
        this.listener = listener;
    }

    /** A quarter of the sequences get each restart before they ask for it, possibly in the middle of a request. */
    static List<Failure> explore(Brokers brokers, List<List<Step>> sequences) {
        return new Round(brokers, new Restarts(brokers, sequences.size(), 0.75), System.out::println)
                .runAll(sequences).stream().flatMap(Optional::stream).toList();
    }

    /** Restarts brokers only where the sequences say so. Returns the result of each. */
    static List<Optional<Failure>> replay(Brokers brokers, List<List<Step>> sequences) {
        return new Round(brokers, new Restarts(brokers, sequences.size(), 1), failure -> {}).runAll(sequences);
    }

    private List<Optional<Failure>> runAll(List<List<Step>> sequences) {
        var running = sequences.stream()
                .map(steps -> CompletableFuture.supplyAsync(
                        () -> new Sequence().run(steps), task -> new Thread(task, "sequence").start()))
                .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }

    private final class Sequence {
        private final Life life = new Life(brokers, restarts);
        private final List<Step> executed = new ArrayList<>();
        private final StringBuilder trace = new StringBuilder();
        private int restartsRequested;
        private int restartsSeen;

        Optional<Failure> run(List<Step> steps) {
            try {
                Optional<Failure> failure = Optional.empty();
                for (int index = 0; index < steps.size() && failure.isEmpty(); index++) {
                    failure = attempt(steps.get(index), actionOf(steps.get(index)));
                }
                Optional<Failure> cleanup = attempt(new Step("create", 0), (same, random) -> life.end());
                return failure.or(() -> cleanup);
            } finally {
                restarts.onSequenceEnd();
            }
        }

        private Action actionOf(Step step) {
            Action.Interruptible restart = (same, random) -> restarts.await(++restartsRequested, step.seed());
            return step.action().equals(Step.RESTART) ? restart : Actions.named(step.action());
        }

        private Optional<Failure> attempt(Step step, Action action) {
            boolean defersRestarts = !(action instanceof Action.Interruptible);
            if (defersRestarts) {
                restarts.deferral().lock();
            }
            try {
                action.run(life, Action.random(step.seed()));
                record(step);
                return Optional.empty();
            } catch (Exception | AssertionError failed) {
                record(step);
                StringWriter stack = new StringWriter();
                failed.printStackTrace(new PrintWriter(stack));
                String rule = failed instanceof Violation violation
                        ? violation.rule()
                        : failed.getClass().getSimpleName();
                Failure failure = new Failure(
                        step.action() + ": " + rule,
                        List.copyOf(executed),
                        trace + "  " + life.topic() + ": "
                                + (failed instanceof Violation ? failed.getMessage() : stack));
                listener.accept(failure);
                return Optional.of(failure);
            } finally {
                if (defersRestarts) {
                    restarts.deferral().unlock();
                }
            }
        }

        /** A restart is recorded where it happened, instead of where it was requested. */
        private void record(Step step) {
            for (; restartsSeen < restarts.completed().size(); restartsSeen++) {
                Restarts.Restart restart = restarts.completed().get(restartsSeen);
                record(new Step(Step.RESTART, restart.seed()), restart.description());
            }
            if (!step.action().equals(Step.RESTART)) {
                record(step, life.drainLog());
            }
        }

        private void record(Step step, String events) {
            executed.add(step);
            trace.append(String.format(
                    Locale.ROOT, "  %1$tT.%1$tL %2$-20s %3$s%n", System.currentTimeMillis(), step, events));
        }
    }
}
