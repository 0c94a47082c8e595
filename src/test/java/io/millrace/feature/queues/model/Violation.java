package io.millrace.feature.queues.model;

/** A broken rule, which ends the life of a queue. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    final String rule;

    Violation(String rule, Object details) {
        super(rule + ": " + details);
        this.rule = rule;
    }

    static void unless(boolean holds, String rule, Object details) {
        if (!holds) {
            throw new Violation(rule, details);
        }
    }
}
