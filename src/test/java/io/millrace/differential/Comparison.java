package io.millrace.differential;

import io.millrace.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Runs one sequence on both brokers, step by step, until it ends, differs or needs a restart. */
final class Comparison {
    static final String RESTART = "restart";

    /** How often a read that differs is repeated. Unlike a deadline, a count is not used up by one slow response. */
    private static final int READ_RETRIES = 4;

    private static final Duration READ_BACKOFF = Duration.ofMillis(250);

    private final List<Step> steps;
    private final Session kafka;
    private final Session millrace;
    private final Coverage coverage;
    private final Consumer<Difference> onDifference;
    private Optional<Difference> difference = Optional.empty();
    private int position;

    Comparison(Brokers brokers, List<Step> steps, Coverage coverage, Consumer<Difference> onDifference) {
        List<Session> sessions = brokers.newSessions();
        this.kafka = sessions.get(0);
        this.millrace = sessions.get(1);
        this.steps = steps;
        this.coverage = coverage;
        this.onDifference = onDifference;
    }

    /** Returns false if it has stopped at a restart. The caller then restarts the brokers and calls it again. */
    boolean advance() {
        try (kafka;
                millrace) {
            boolean comparable = true;
            while (comparable && position < steps.size()) {
                Step step = steps.get(position++);
                if (step.operation().equals(RESTART)) {
                    kafka.onRestart();
                    millrace.onRestart();
                    return false;
                }
                comparable = compare(step);
            }
            TopicOperations.deleteAll(kafka);
            TopicOperations.deleteAll(millrace);
            return true;
        }
    }

    Optional<Difference> difference() {
        return difference;
    }

    /** Returns whether both brokers still have the same state. */
    private boolean compare(Step step) {
        boolean readOnly = Operation.named(step.operation()).readOnly();
        for (int retries = 0; ; retries++) {
            Observation expected = kafka.run(step);
            List<Difference.Field> unlisted = new ArrayList<>();
            Set<Allowance> used = new HashSet<>();
            for (Difference.Field field : Difference.between(expected, millrace.run(step))) {
                Optional<Allowance> allowance = Allowances.find(steps.subList(0, position), field);
                allowance.ifPresentOrElse(used::add, () -> unlisted.add(field));
            }
            boolean diverged = used.stream().anyMatch(allowance -> allowance.scope() == Allowance.Scope.SEQUENCE);
            boolean explained = used.stream().anyMatch(allowance -> allowance.scope() != Allowance.Scope.FIELD);
            if (unlisted.isEmpty() || explained) {
                coverage.count(step, expected, used);
                return !diverged;
            }
            if (!readOnly || retries == READ_RETRIES) {
                // An error code explains the other fields, so it comes first.
                unlisted.sort(Comparator.comparing(field -> !field.path().endsWith("rrorCode")));
                difference =
                        Optional.of(new Difference(Step.parseAll(Step.print(steps.subList(0, position))), unlisted));
                difference.ifPresent(onDifference);
                return false;
            }
            Await.passing(READ_BACKOFF);
        }
    }
}
