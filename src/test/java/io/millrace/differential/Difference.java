package io.millrace.differential;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The values on which the brokers disagree after a step. The step is the last of {@code steps}. */
record Difference(List<Step> steps, List<Field> fields) {
    private static final int PRINTED_FIELDS = 8;

    record Field(String path, String kafka, String millrace) {}

    static List<Field> between(Observation kafka, Observation millrace) {
        Set<String> paths = new LinkedHashSet<>(kafka.values().keySet());
        paths.addAll(millrace.values().keySet());
        return paths.stream()
                .map(path -> new Field(
                        path,
                        kafka.values().getOrDefault(path, Observation.ABSENT),
                        millrace.values().getOrDefault(path, Observation.ABSENT)))
                .filter(field -> !field.kafka().equals(field.millrace()))
                .toList();
    }

    /** What stays the same while a sequence shrinks. Differences of one kind are reported once. */
    String kind() {
        Step step = steps.get(steps.size() - 1);
        Field first = fields.get(0);
        String kind = step.operation() + " " + step.argument("key") + " "
                + first.path().replaceAll("\\[[^]]*]|#\\d+", "");
        return first.path().endsWith("rrorCode") ? kind + " " + first.kafka() + " " + first.millrace() : kind;
    }

    @Override
    public String toString() {
        return "  scripts/differential-test --replay '" + Step.print(steps) + "'\n" + printFields();
    }

    String printFields() {
        return fields.stream()
                .limit(PRINTED_FIELDS)
                .map(field -> "    %s: Kafka %s, Millrace %s".formatted(field.path(), field.kafka(), field.millrace()))
                .collect(Collectors.joining("\n"));
    }
}
