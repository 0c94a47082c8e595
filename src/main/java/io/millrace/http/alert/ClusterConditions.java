package io.millrace.http.alert;

import io.millrace.common.text.Amounts;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.monitoring.QuorumStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects broker and partition faults, and marks those no older than a restart as pending. One event loop
 * runs the periodic check and publishes the result as an immutable list that any thread may read.
 */
final class ClusterConditions {
    private static final String NO_ELIGIBLE_REPLICA =
            " The last in-sync replicas may have lost records. Start all replicas with their log directories mounted."
                    + " If a disk is permanently lost, use the partition's page in the console or 'millrace partition elect --unclean', which shows each replica's"
                    + " end offset and elects the most recent log.";
    private static final String LEADERLESS = "offline_partitions";
    private static final String UNDER_MIN_ISR = "under_min_isr";

    private final long afterMs;
    private final ToIntFunction<TopicRegistration> minInsyncReplicas;
    private final ConditionAges conditionAges = new ConditionAges();
    private volatile List<JsonObject> found = List.of();

    /**
     * Creates the detector.
     *
     * @param afterMs how long a condition must last before an alert is raised
     * @param minInsyncReplicas returns a topic's {@code min.insync.replicas}
     */
    ClusterConditions(long afterMs, ToIntFunction<TopicRegistration> minInsyncReplicas) {
        this.afterMs = afterMs;
        this.minInsyncReplicas = minInsyncReplicas;
    }

    /** Returns all conditions, including pending ones. */
    List<JsonObject> found() {
        return found;
    }

    /**
     * Partitions with the same fault, by state, each with the unavailable brokers whose return would fix it.
     *
     * @param kind the alert name
     */
    private record Fault(String kind, String severity, Map<String, Collection<Integer>> partitions) {
        Fault(String kind, String severity) {
            this(kind, severity, new TreeMap<>());
        }

        void add(String partition, Collection<Integer> away) {
            partitions.put(kind + " " + partition, away);
        }
    }

    void check(ClusterImage image, QuorumStatus quorum, long nowNanos, long nowMs) {
        Fault leaderless = new Fault(LEADERLESS, Alerts.CRITICAL);
        Set<String> withoutEligible = new HashSet<>();
        Fault tooFew = new Fault(UNDER_MIN_ISR, Alerts.CRITICAL);
        Fault behind = new Fault("under_replicated", Alerts.WARNING);
        image.topicsByName()
                .values()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    if (!partition.hasLeader()) {
                        if (partition.eligibleReplicas().isEmpty()) {
                            withoutEligible.add(LEADERLESS + " " + topic.name() + "-" + partition.partition());
                        }
                        leaderless.add(
                                topic.name() + "-" + partition.partition(),
                                unavailableBrokers(
                                        image,
                                        partition.eligibleReplicas().isEmpty()
                                                ? partition.replicas()
                                                : partition.eligibleReplicas()));
                    } else if (quorum.isMissing(partition.leader())) {
                        leaderless.add(topic.name() + "-" + partition.partition(), List.of(partition.leader()));
                    } else if (partition.isr().size()
                            < partition.targetReplicas().size()) {
                        String name = topic.name() + "-" + partition.partition();
                        List<Integer> waitsFor = unavailableBrokers(image, missing(partition));
                        behind.add(name, waitsFor);
                        if (partition.isr().size() < partition.effectiveMinIsr(minInsyncReplicas.applyAsInt(topic))) {
                            tooFew.add(name, waitsFor);
                        }
                    }
                }));
        Map<String, BrokerRegistration> away = new TreeMap<>();
        image.brokers().values().stream()
                .filter(broker -> !broker.active())
                .forEach(broker -> away.put("away " + broker.nodeId(), broker));
        List<String> all = new ArrayList<>(leaderless.partitions().keySet());
        all.addAll(tooFew.partitions().keySet());
        all.addAll(behind.partitions().keySet());
        all.addAll(away.keySet());
        List<JsonObject> immediate = Stream.concat(
                        Stream.of(SingleReplicaTopics.notice(image), upgradeNotice(image))
                                .flatMap(Optional::stream),
                        TokenExpiry.alerts(image, nowMs))
                .toList();
        immediate.forEach(alert -> all.add(Alerts.kind(alert)));
        Optional<JsonObject> demoted = image.demotedBroker().map(ClusterConditions::demotionAlert);
        demoted.map(Alerts::key).ifPresent(all::add);
        conditionAges.observe(all, nowNanos);

        List<JsonObject> now = new ArrayList<>();
        for (Fault fault : List.of(leaderless, tooFew, behind)) {
            // Offline partitions are one finding, as old as its first, so that the count is never understated.
            Map<Boolean, List<String>> byAge = fault.partitions().keySet().stream()
                    .collect(Collectors.partitioningBy(state ->
                            fault.kind().equals(LEADERLESS) || conditionAges.ageMs(state, nowNanos) >= afterMs));
            List.of(true, false).forEach(old -> {
                List<String> states = byAge.getOrDefault(old, List.of());
                if (!states.isEmpty()) {
                    now.add(Alerts.withTimestamps(
                            describe(fault, states, withoutEligible), oldestMs(states, nowNanos), afterMs, nowMs));
                }
            });
        }
        away.forEach((state, broker) -> now.add(Alerts.withTimestamps(
                Alerts.of("broker_not_active", Alerts.WARNING, describe(broker))
                        .put("broker", broker.nodeId())
                        .put("unavailable_brokers", new JsonArray().add(broker.nodeId())),
                conditionAges.ageMs(state, nowNanos),
                afterMs,
                nowMs)));
        immediate.forEach(alert ->
                now.add(Alerts.withTimestamps(alert, conditionAges.ageMs(Alerts.kind(alert), nowNanos), 0, nowMs)));
        demoted.ifPresent(alert ->
                now.add(Alerts.withTimestamps(alert, conditionAges.ageMs(Alerts.key(alert), nowNanos), 0, nowMs)));
        found = List.copyOf(now);
    }

    private static Optional<JsonObject> upgradeNotice(ClusterImage image) {
        int level = image.featureLevel();
        return level == 0 || level >= ChangeKind.HIGHEST
                ? Optional.empty()
                : Optional.of(Alerts.of(
                        "upgrade_not_finalized",
                        Alerts.NOTICE,
                        FeatureLevelDecisions.describeUnfinalized(level, ChangeKind.HIGHEST)));
    }

    /** Raised immediately, because a restart cannot explain it. */
    private static JsonObject demotionAlert(BrokerRegistration broker) {
        return Alerts.of(
                        "broker_demoted",
                        Alerts.WARNING,
                        broker.demotion().orElseThrow().describe(broker.nodeId()))
                .put("broker", broker.nodeId());
    }

    private static List<Integer> missing(PartitionRegistration partition) {
        return partition.targetReplicas().stream()
                .filter(node -> !partition.isr().contains(node))
                .toList();
    }

    private static List<Integer> unavailableBrokers(ClusterImage image, Collection<Integer> nodes) {
        return nodes.stream()
                .filter(node -> {
                    BrokerRegistration broker = image.brokers().get(node);
                    return broker == null || !broker.active();
                })
                .toList();
    }

    private long oldestMs(List<String> states, long nowNanos) {
        return states.stream()
                .mapToLong(state -> conditionAges.ageMs(state, nowNanos))
                .max()
                .orElse(0);
    }

    private static String describe(BrokerRegistration broker) {
        String node = "Broker " + broker.nodeId();
        return switch (broker.state()) {
            case JOINING ->
                node + " has not finished its first start. If it is gone, remove it with 'millrace broker remove'.";
            case STARTING -> node + " is starting and does not lead any partitions yet.";
            case STOPPING -> node + " is shutting down and no longer leads any partitions.";
            default -> node + " is down or cut off, and does not lead any partitions.";
        };
    }

    private static JsonObject describe(Fault fault, List<String> states, Set<String> withoutEligible) {
        TreeSet<Integer> waitsFor = new TreeSet<>();
        states.forEach(state -> waitsFor.addAll(fault.partitions().getOrDefault(state, List.of())));
        String names = Alerts.summarizeNames(states.stream()
                .map(state -> state.substring(state.indexOf(' ') + 1))
                .toList());
        String partitions = Amounts.count(states.size(), "partition");
        String are = partitions + (states.size() == 1 ? " is " : " are ");
        String message = switch (fault.kind()) {
            case LEADERLESS ->
                are + "offline and cannot be read or written: " + names + "."
                        + (states.stream().anyMatch(withoutEligible::contains)
                                ? NO_ELIGIBLE_REPLICA
                                : describeLastReplicas(waitsFor));
            case UNDER_MIN_ISR ->
                partitions + " cannot accept acks=all writes, because the ISR is smaller than min.insync.replicas: "
                        + names + ".";
            default -> are + "under-replicated: " + names + ".";
        };
        JsonObject alert = Alerts.of(fault.kind(), fault.severity(), message).put("partitions", states.size());
        return waitsFor.isEmpty() ? alert : alert.put("unavailable_brokers", new JsonArray(List.copyOf(waitsFor)));
    }

    /** Names the brokers that hold the missing data. Without them, the only options are to wait or to lose records. */
    private static String describeLastReplicas(Set<Integer> nodes) {
        return nodes.isEmpty()
                ? ""
                : " The last acknowledged records are on " + (nodes.size() == 1 ? "broker " : "brokers ")
                        + nodes.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ", which "
                        + (nodes.size() == 1 ? "is" : "are") + " down.";
    }
}
