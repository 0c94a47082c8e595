package io.millrace.interop.health;

import static io.millrace.coordinator.group.monitor.HealthStatus.CATCHING_UP;
import static io.millrace.coordinator.group.monitor.HealthStatus.FALLING_BEHIND;
import static io.millrace.coordinator.group.monitor.HealthStatus.KEEPING_UP;
import static io.millrace.coordinator.group.monitor.HealthStatus.LOSING_RECORDS;
import static io.millrace.coordinator.group.monitor.HealthStatus.STALLED;
import static io.millrace.coordinator.group.monitor.HealthStatus.STOPPED;

import io.millrace.coordinator.group.monitor.HealthStatus;
import io.millrace.testkit.InstalledFeatures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * A group and its own topic of the same name.
 *
 * @param backlog the records in each partition before the consumer starts
 * @param load the records produced to each partition, by the second of the run
 */
record Scenario(String name, int backlog, IntUnaryOperator load, Client client, Set<HealthStatus> expected) {
    static final int PARTITIONS = 3;

    /** Runs until it is interrupted or its part is over. */
    interface Client {
        void run(ScenarioClients clients) throws Exception;
    }

    private static Scenario of(
            String name, int backlog, IntUnaryOperator load, Client client, HealthStatus... expected) {
        return new Scenario(name, backlog, load, client, Set.of(expected));
    }

    static List<Scenario> all() {
        IntUnaryOperator steady = second -> 10;
        List<Scenario> all = new ArrayList<>(List.of(
                of("healthy", 0, steady, clients -> clients.subscribe("classic", 0), KEEPING_UP),
                of("healthy-short-retention", 0, steady, clients -> clients.subscribe("consumer", 0), KEEPING_UP),
                of(
                        "bursty",
                        0,
                        second -> second % 40 == 5 ? 4_000 : 0,
                        clients -> clients.subscribe("consumer", 1),
                        KEEPING_UP,
                        CATCHING_UP),
                of("idle", 10, second -> 0, clients -> clients.subscribe("classic", 0), KEEPING_UP),
                of("idle-at-latest", 5_000, second -> 0, ScenarioClients::kcatFromLatest, KEEPING_UP),
                of("self-assigned", 10, steady, clients -> clients.assign(60_000, Integer.MAX_VALUE), KEEPING_UP),
                of("self-assigned-stopped", 10, steady, clients -> clients.assign(0, 1), STOPPED),
                of("catching-up", 8_000, steady, clients -> clients.subscribe("classic", 10), CATCHING_UP),
                of("slow", 0, steady, clients -> clients.subscribe("consumer", 70), FALLING_BEHIND),
                of("one-partition-stuck", 10, steady, clients -> clients.pause(Set.of(1)), STALLED),
                of(
                        "stuck-at-first-record",
                        100,
                        second -> 0,
                        clients -> clients.subscribe("classic", 3_600_000),
                        STALLED),
                of("stopped", 10, steady, ScenarioClients::consumeAndLeave, STOPPED),
                of("stopped-short-retention", 10, steady, ScenarioClients::consumeAndLeave, LOSING_RECORDS),
                of("streams-healthy", 10, steady, clients -> clients.streams(0), KEEPING_UP),
                of("streams-stuck", 10, steady, clients -> clients.streams(3_600_000), STALLED)));
        if (InstalledFeatures.contains("queues")) {
            all.addAll(List.of(
                    of("share-healthy", 0, steady, clients -> clients.share(0, Integer.MAX_VALUE), KEEPING_UP),
                    of("share-slow", 0, steady, clients -> clients.share(70, Integer.MAX_VALUE), FALLING_BEHIND),
                    of("share-stuck", 0, steady, clients -> clients.share(3_600_000, Integer.MAX_VALUE), STALLED),
                    of("share-stopped", 0, steady, clients -> clients.share(0, 1), STOPPED)));
        }
        return all;
    }

    NewTopic topic() {
        return new NewTopic(name, PARTITIONS, (short) 1)
                .configs(name.endsWith("short-retention") ? Map.of("retention.ms", "600000") : Map.of());
    }
}
