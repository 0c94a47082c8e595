package io.millrace.common.config.source;

import io.millrace.common.config.key.ConfigKey;
import io.millrace.common.config.key.ConfigTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The broker configs whose default differs from Kafka's. Stateless. */
public final class KafkaDefaults {
    private static final Map<String, String> VALUES = Map.of(
            "auto.create.topics.enable", "true",
            "listeners", "PLAINTEXT://:9092",
            "log.dirs", "/tmp/kafka-logs",
            "sasl.enabled.mechanisms", "GSSAPI",
            "socket.receive.buffer.bytes", "102400",
            "socket.listen.backlog.size", "50",
            "log.flush.offset.checkpoint.interval.ms", "60000",
            "log.cleaner.dedupe.buffer.size", "134217728",
            "group.coordinator.threads", "4",
            "group.consumer.assignment.interval.ms", "1000");

    /** The differences that break applications. */
    private static final List<String> NOTABLE = List.of("auto.create.topics.enable", "listeners", "log.dirs");

    private KafkaDefaults() {}

    /** Returns Kafka's default, or empty if it is the same. */
    public static Optional<String> of(String name) {
        return Optional.ofNullable(VALUES.get(name));
    }

    /** Returns a message about the notable defaults that apply when these keys are set. */
    public static Optional<String> notice(Set<String> configured) {
        String differences = NOTABLE.stream()
                .filter(name -> !configured.contains(name))
                .map(name -> name + "="
                        + ConfigTable.BROKER
                                .find(name)
                                .flatMap(ConfigKey::defaultValue)
                                .orElseThrow() + " (Kafka: " + VALUES.get(name) + ")")
                .collect(Collectors.joining(", "));
        return differences.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Using defaults that differ from Kafka's: " + differences + ". Set these configs to choose.");
    }
}
