package io.millrace.common.metrics;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A format-independent snapshot of metrics, grouped by family. Confined to one scrape. Invariant: no family is started
 * twice, because its samples must be contiguous.
 */
public final class Exposition {
    private final List<Family> families = new ArrayList<>();
    private final Set<String> names = new HashSet<>();

    /** A metric family with its samples. Immutable once all samples are added. */
    public record Family(String name, boolean counter, String help, List<Sample> samples) {}

    /**
     * One sample.
     *
     * @param labels alternating names and values
     */
    public record Sample(double value, List<String> labels) {}

    /** Starts a counter family. Its name ends in {@code _total}. */
    public Exposition counter(String name, String help) {
        return begin(name, true, help);
    }

    /** Starts a gauge family. */
    public Exposition gauge(String name, String help) {
        return begin(name, false, help);
    }

    private Exposition begin(String name, boolean counter, String help) {
        if (!names.add(name)) {
            throw new IllegalStateException("metric family " + name + " is declared more than once");
        }
        families.add(new Family(name, counter, help, new ArrayList<>()));
        return this;
    }

    /** Adds a sample to the current family. Labels are alternating names and values. */
    public Exposition sample(double value, String... labels) {
        families.get(families.size() - 1).samples().add(new Sample(value, List.of(labels)));
        return this;
    }

    /** Adds an integer sample. Values above 2^53 lose precision. */
    public Exposition sample(long value, String... labels) {
        return sample((double) value, labels);
    }

    public List<Family> families() {
        return List.copyOf(families);
    }
}
