package io.millrace.feature.mirror.compare;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** One result of a verification: something that differs between two clusters, or that could not be compared. Immutable. */
public record Difference(Check check, Severity severity, String message) {
    /** What is compared. */
    public enum Check {
        /** Topics and their partition counts. */
        TOPICS,
        /** End offsets and checksums of the last records. */
        RECORDS,
        CONFIGS,
        /** Committed offsets. */
        OFFSETS,
        ACLS,
        /** Before a cut-over: producers that may still be writing to the source. */
        PRODUCERS,
        /** Before a cut-over: groups that still have members at the source. */
        GROUPS;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Records are always compared: promoting without that check is a failover. */
        public static List<Check> skippable() {
            return Arrays.stream(values()).filter(check -> check != RECORDS).toList();
        }

        /**
         * The checks to skip, by their labels.
         *
         * @throws IllegalArgumentException with a message for the user
         */
        public static Set<Check> toSkip(List<String> labels) {
            Set<Check> checks = EnumSet.noneOf(Check.class);
            for (String label : labels) {
                checks.add(skippable().stream()
                        .filter(check -> check.label().equals(label))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException("'%s' is not a check that can be skipped. Choose from: %s."
                                        .formatted(
                                                label,
                                                skippable().stream()
                                                        .map(Check::label)
                                                        .collect(Collectors.joining(", "))))));
            }
            return checks;
        }
    }

    /** In order of importance. */
    public enum Severity {
        DIFFERENT,
        UNKNOWN,
        /** A difference that mirroring cannot remove and that loses no record. It does not block a cut-over. */
        WARNING;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Difference different(Check check, String message) {
        return new Difference(check, Severity.DIFFERENT, message);
    }

    public static Difference unknown(Check check, String message) {
        return new Difference(check, Severity.UNKNOWN, message);
    }

    public static Difference warning(Check check, String message) {
        return new Difference(check, Severity.WARNING, message);
    }

    /** The inverse of the labels. */
    public static Difference parse(String check, String severity, String message) {
        return new Difference(
                Check.valueOf(check.toUpperCase(Locale.ROOT)),
                Severity.valueOf(severity.toUpperCase(Locale.ROOT)),
                message);
    }

    public boolean blocks() {
        return severity != Severity.WARNING;
    }

    @Override
    public String toString() {
        return severity.label() + " (" + check.label() + "): " + message;
    }
}
