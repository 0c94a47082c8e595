package io.millrace.http.alert;

import io.millrace.coordinator.group.monitor.GroupAlert;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.topic.DlqSources;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One check of the cluster: what was reported, and who was able to report. Confined to the context that made it. */
final class Observation {
    /** No topic has this name. */
    private static final String ALL_TOPICS = "*";

    private final List<JsonObject> reports;
    private final List<Integer> responded;
    private final List<Integer> unresponsive;
    private final Set<String> deletedGroups;
    private final ClusterImage image;
    private final boolean hasQuorum;
    private final long afterMs;
    private final long timeMs;
    private final Map<String, Optional<String>> leadersByTopic = new HashMap<>();

    /**
     * Creates an observation.
     *
     * @param reports the alerts, pending alerts and notices
     * @param deletedGroups the groups that no coordinator has. One that is still loading may find them
     * @param image the metadata after the brokers have responded
     * @param timeMs the wall-clock time
     */
    Observation(
            List<JsonObject> reports,
            List<Integer> responded,
            List<Integer> unresponsive,
            Set<String> deletedGroups,
            ClusterImage image,
            boolean hasQuorum,
            long afterMs,
            long timeMs) {
        this.reports = List.copyOf(reports);
        this.responded = List.copyOf(responded);
        this.unresponsive = List.copyOf(unresponsive);
        this.deletedGroups = Set.copyOf(deletedGroups);
        this.image = image;
        this.hasQuorum = hasQuorum;
        this.afterMs = afterMs;
        this.timeMs = timeMs;
    }

    List<JsonObject> reports() {
        return reports;
    }

    List<Integer> unresponsive() {
        return unresponsive;
    }

    boolean hasQuorum() {
        return hasQuorum;
    }

    long timeMs() {
        return timeMs;
    }

    /** Returns one report of each alert, which is pending only if all are. */
    Map<String, JsonObject> byKey() {
        return reports.stream()
                .filter(report -> !Alerts.isNotice(report))
                .collect(Collectors.toMap(
                        Alerts::key, report -> report, (first, next) -> Alerts.isPending(first) ? next : first));
    }

    /** Returns the IDs whose age {@link AlertLedger#after} needs. */
    List<String> watcherIds(AlertLedger ledger) {
        Stream<String> ofAlerts = ledger.alerts().values().stream()
                .flatMap(entry -> watchers(entry.alert()).stream())
                .map(Watchers::id);
        return Stream.concat(
                        ofAlerts,
                        Stream.of(ALL_TOPICS, InternalTopics.CONSUMER_OFFSETS)
                                .flatMap(topic -> leaders(topic).stream()))
                .toList();
    }

    /** Returns whether every coordinator has been running, with the same groups, for long enough to have checked them. */
    boolean areCoordinatorsSettled(ToLongFunction<String> steadyMs) {
        return leaders(InternalTopics.CONSUMER_OFFSETS)
                        .map(steadyMs::applyAsLong)
                        .orElse(0L)
                >= AlertKinds.usualDetectionTime(afterMs).toMillis();
    }

    /** Returns whether a recent restart or move can explain the backlog that a new alert reports. */
    boolean isCatchingUp(JsonObject alert, ToLongFunction<String> steadyMs) {
        return AlertKinds.isBacklog(Alerts.kind(alert))
                && timeMs - alert.getLong("since_ms") < afterMs
                && leaders(ALL_TOPICS).map(steadyMs::applyAsLong).orElse(0L) < afterMs;
    }

    /** Returns those that would report an alert, or empty if one is missing, so that its condition is unknown. */
    Optional<Watchers> watchers(JsonObject alert) {
        if (!hasQuorum || isHiddenByAnother(alert)) {
            return Optional.empty();
        }
        String kind = Alerts.kind(alert);
        Integer broker = alert.getInteger("broker");
        if (broker == null) {
            boolean isHidden = AlertKinds.isOfReplicas(kind)
                    && partitions(image.topicsByName().values())
                            .anyMatch(
                                    each -> !each.hasLeader() && each.replicas().size() > 1);
            return isHidden ? Optional.empty() : Optional.of(new Watchers("metadata", false, 0));
        }
        long detectionMs = detectionTime(kind, alert.getString("group", "")).toMillis();
        if (AlertKinds.isOfPeers(kind)) {
            return image.brokers().values().stream().allMatch(BrokerRegistration::active)
                    ? leadersOf(List.of()).map(id -> new Watchers(id, true, detectionMs))
                    : Optional.empty();
        }
        if (Alerts.isOfBroker(alert)) {
            return image.brokers().containsKey(broker)
                    ? process(broker).map(id -> new Watchers(id, false, detectionMs))
                    : Optional.of(new Watchers("removed", false, 0));
        }
        String topic = AlertKinds.isOfCoordinator(kind)
                ? InternalTopics.CONSUMER_OFFSETS
                : alert.getString("topic", ALL_TOPICS);
        return !topic.equals(ALL_TOPICS) && image.topic(topic).isEmpty()
                ? Optional.of(new Watchers("deleted", false, 0))
                : leaders(topic).map(id -> new Watchers(id, true, detectionMs));
    }

    /** An event that a restart has forgotten need not last for its time if nothing is left of it. */
    private Duration detectionTime(String kind, String group) {
        if (deletedGroups.contains(group) && !AlertKinds.isOfCoordinator(kind)) {
            return AlertKinds.FIRST_CHECKS;
        }
        return kind.equals(GroupAlert.Kind.DELIVERY_LIMIT.label()) && hasResolvedDlq(group)
                ? AlertKinds.usualDetectionTime(afterMs)
                : AlertKinds.detectionTime(kind, afterMs);
    }

    private boolean hasResolvedDlq(String group) {
        String dlq = DlqSources.dlqOf(image, group);
        return image.topic(dlq).isPresent()
                && reports.stream().noneMatch(report -> switch (Alerts.kind(report)) {
                    case "failed_jobs" -> dlq.equals(report.getString("topic"));
                    case "dead-letters", "dead-letter-flood" -> group.equals(report.getString("group"));
                    default -> false;
                });
    }

    private boolean isHiddenByAnother(JsonObject alert) {
        return AlertKinds.hiddenBy(Alerts.kind(alert)).stream()
                .flatMap(kind ->
                        reports.stream().filter(report -> Alerts.kind(report).equals(kind)))
                .anyMatch(other -> Stream.of("broker", "path")
                        .allMatch(field -> Objects.equals(other.getValue(field), alert.getValue(field))));
    }

    /** A broker that is starting or stopping has not yet, or no longer, all of its sources. */
    private Optional<String> process(int nodeId) {
        return Optional.ofNullable(image.brokers().get(nodeId))
                .filter(broker -> broker.active() && responded.contains(nodeId))
                .map(broker -> nodeId + "/" + broker.incarnation() + "/" + broker.brokerEpoch());
    }

    private Optional<String> leaders(String topic) {
        return leadersByTopic.computeIfAbsent(
                topic,
                _ -> leadersOf(
                        topic.equals(ALL_TOPICS)
                                ? image.topicsByName().values()
                                : image.topic(topic).stream().toList()));
    }

    /** Any broker may hold state from a former leadership, so all count. A new partition adds nothing to the sum of the epochs. */
    private Optional<String> leadersOf(Collection<TopicRegistration> topics) {
        List<Integer> active = image.brokers().values().stream()
                .filter(BrokerRegistration::active)
                .map(BrokerRegistration::nodeId)
                .sorted()
                .toList();
        if (!responded.containsAll(active) || !partitions(topics).allMatch(each -> active.contains(each.leader()))) {
            return Optional.empty();
        }
        long epochs =
                partitions(topics).mapToLong(PartitionRegistration::leaderEpoch).sum();
        return Optional.of(
                active.stream().flatMap(node -> process(node).stream()).collect(Collectors.joining(" ")) + " "
                        + epochs);
    }

    private static Stream<PartitionRegistration> partitions(Collection<TopicRegistration> topics) {
        return topics.stream().flatMap(topic -> topic.partitions().stream());
    }
}
