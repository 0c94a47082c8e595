package io.millrace.differential;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Counts the compared steps by operation and error code, the config keys, and the allowances that were used. Thread-safe. */
final class Coverage {
    private final Map<String, Map<String, Integer>> outcomes = new TreeMap<>();
    private final Map<String, Integer> allowances = new TreeMap<>();
    private final Map<String, Set<String>> keys = new TreeMap<>();
    private int steps;

    synchronized void count(Step step, Observation observation, Set<Allowance> used) {
        steps++;
        Set<String> errors = new TreeSet<>();
        observation.values().forEach((path, value) -> {
            if ((path.endsWith("rrorCode") && !value.equals("NONE")) || path.equals("connection")) {
                errors.add(value);
            }
        });
        String name = (step.operation() + " " + step.argument("request")).strip();
        Map<String, Integer> counts = outcomes.computeIfAbsent(name, _ -> new TreeMap<>());
        (errors.isEmpty() ? Set.of("NONE") : errors).forEach(error -> counts.merge(error, 1, Integer::sum));
        used.forEach(allowance -> allowances.merge(allowance.row(), 1, Integer::sum));
        if (step.operation().endsWith("-config") && !step.argument("key").isEmpty()) {
            keys.computeIfAbsent(step.operation(), _ -> new TreeSet<>()).add(step.argument("key"));
        }
    }

    synchronized int steps() {
        return steps;
    }

    @Override
    public synchronized String toString() {
        StringBuilder text = new StringBuilder("Steps by operation and error code:\n");
        outcomes.forEach((operation, counts) -> text.append("  %-24s %s\n".formatted(operation, counts)));
        keys.forEach((operation, names) -> text.append("Keys in %s: %s\n".formatted(operation, names.size())));
        text.append("Listed differences:\n");
        allowances.forEach((row, count) -> text.append("  %6s  %s\n".formatted(count, row)));
        return text.toString();
    }
}
