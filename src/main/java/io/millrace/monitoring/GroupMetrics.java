package io.millrace.monitoring;

import io.millrace.common.collection.TopN;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.coordinator.group.monitor.GroupAlert;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lag and alert metrics of the groups that this broker coordinates, as of the latest monitoring round. Lag metrics use
 * kafka_exporter's names. An unknown lag has no sample. Thread-safe because it reads published state.
 */
public final class GroupMetrics implements MetricsSource {
    private final GroupDiagnostics diagnostics;
    private final Supplier<UnavailablePartitions> unavailable;
    private final int maxGroups;
    private final int maxPartitions;

    /**
     * Creates the group metrics.
     *
     * @param maxPartitions the limit on partitions with their own series, across all groups; the highest lags are kept
     */
    public GroupMetrics(
            GroupDiagnostics diagnostics,
            Supplier<UnavailablePartitions> unavailable,
            int maxGroups,
            int maxPartitions) {
        this.diagnostics = diagnostics;
        this.unavailable = unavailable;
        this.maxGroups = maxGroups;
        this.maxPartitions = maxPartitions;
    }

    private record PartitionSeries(String groupId, GroupSummary.PartitionSummary partition) {

        long lag() {
            return partition.lag();
        }

        String[] labels() {
            return new String[] {
                "consumergroup",
                groupId,
                "topic",
                partition.partition().topic(),
                "partition",
                Integer.toString(partition.partition().partition())
            };
        }
    }

    /** A group's totals over all partitions of a topic. */
    private record TopicSeries(String groupId, String topic, long lag, long committed, boolean lagKnown) {}

    /** A group with its sort keys. */
    private record Ranked(GroupSummary group, boolean hasMembers, long lag) {}

    @Override
    public void addTo(Exposition out) {
        List<GroupSummary> all = List.copyOf(diagnostics.summaries().values());
        // Groups with members come first, so that abandoned groups with their growing lag do not push them out.
        List<GroupSummary> groups = TopN.of(
                        all.stream().map(group -> new Ranked(group, group.members() > 0, group.lag(topic -> true))),
                        maxGroups,
                        Comparator.comparing(Ranked::hasMembers)
                                .thenComparingLong(Ranked::lag)
                                .reversed())
                .stream()
                .map(Ranked::group)
                .toList();
        UnavailablePartitions unknown = unavailable.get();
        List<TopicSeries> topics = topByLag(groups, group -> byTopic(group, unknown), TopicSeries::lag);
        out.gauge("kafka_consumergroup_lag_sum", "Consumer group lag on a topic, in records");
        topics.stream()
                .filter(TopicSeries::lagKnown)
                .forEach(one -> out.sample(one.lag(), "consumergroup", one.groupId(), "topic", one.topic()));
        long omittedLag = knownLags(all, unknown).mapToLong(TopicSeries::lag).sum()
                - topics.stream()
                        .filter(TopicSeries::lagKnown)
                        .mapToLong(TopicSeries::lag)
                        .sum();
        if (omittedLag > 0) {
            out.sample(omittedLag, "consumergroup", Remainder.OTHER, "topic", Remainder.OTHER);
        }
        out.gauge("kafka_consumergroup_current_offset_sum", "Sum of a group's committed offsets on a topic");
        topics.forEach(one -> out.sample(one.committed(), "consumergroup", one.groupId(), "topic", one.topic()));
        out.gauge("kafka_consumergroup_lag_seconds_max", "Age of the oldest record that a group has not consumed");
        groups.stream()
                .filter(group -> !group.isShare() && !unknown.affectsLag(group, topic -> true))
                .forEach(group -> out.sample(group.lagMs(topic -> true) / 1e3, "consumergroup", group.groupId()));
        out.gauge("kafka_consumergroup_members", "Number of members in a group");
        groups.forEach(group -> out.sample(group.members(), "consumergroup", group.groupId()));
        addPartitionMetrics(out, all, groups, topics, unknown);
        addAlertMetrics(out);
    }

    private static Stream<TopicSeries> knownLags(List<GroupSummary> groups, UnavailablePartitions unknown) {
        return groups.stream().flatMap(group -> byTopic(group, unknown)).filter(TopicSeries::lagKnown);
    }

    /** Adds the lag of the partitions without a series: one series for each exported topic of a group, and one for the rest. */
    private static void addLagRemainders(
            Exposition out, Stream<TopicSeries> all, Set<TopicSeries> topics, List<PartitionSeries> partitions) {
        Map<List<String>, Long> exported = partitions.stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(
                                one.groupId(), one.partition().partition().topic()),
                        Collectors.summingLong(PartitionSeries::lag)));
        long rest = 0;
        for (Iterator<TopicSeries> each = all.iterator(); each.hasNext(); ) {
            TopicSeries topic = each.next();
            long lag = topic.lag() - exported.getOrDefault(List.of(topic.groupId(), topic.topic()), 0L);
            if (lag > 0 && topics.contains(topic)) {
                out.sample(lag, "consumergroup", topic.groupId(), "topic", topic.topic(), "partition", Remainder.OTHER);
            } else if (lag > 0) {
                rest += lag;
            }
        }
        if (rest > 0) {
            out.sample(rest, "consumergroup", Remainder.OTHER, "topic", Remainder.OTHER, "partition", Remainder.OTHER);
        }
    }

    /** The series with the most lag: first those of groups with members, then the others as far as the limit allows. */
    private <T> List<T> topByLag(
            List<GroupSummary> groups, Function<GroupSummary, Stream<T>> series, ToLongFunction<T> lag) {
        Comparator<T> order = Comparator.comparingLong(lag).reversed();
        List<T> most = new ArrayList<>(
                TopN.of(groups.stream().filter(group -> group.members() > 0).flatMap(series), maxPartitions, order));
        most.addAll(TopN.of(
                groups.stream().filter(group -> group.members() == 0).flatMap(series),
                maxPartitions - most.size(),
                order));
        return most;
    }

    private static Stream<TopicSeries> byTopic(GroupSummary group, UnavailablePartitions unknown) {
        return group.topics()
                .filter(topic ->
                        !group.isShare() && (topic.committed().isPresent() || topic.lag() > topic.assumedLag()))
                .map(topic -> new TopicSeries(
                        group.groupId(),
                        topic.topic(),
                        topic.lag() - topic.assumedLag(),
                        topic.committed().orElse(0),
                        !unknown.affectsLag(topic)));
    }

    /** Inactive alert kinds are exported as 0, so that an alerting rule can tell "none" from "unknown". */
    private void addAlertMetrics(Exposition out) {
        Map<Kind, Long> standing = Stream.concat(diagnostics.alerts().stream(), diagnostics.undecidedAlerts().stream())
                .collect(Collectors.groupingBy(GroupAlert::kind, Collectors.counting()));
        out.gauge("millrace_group_alerts", "Active alerts for groups that this broker coordinates; see /admin/alerts");
        for (Kind kind : Kind.values()) {
            out.sample(standing.getOrDefault(kind, 0L), "kind", kind.label());
        }
    }

    private void addPartitionMetrics(
            Exposition out,
            List<GroupSummary> all,
            List<GroupSummary> groups,
            List<TopicSeries> topics,
            UnavailablePartitions unknown) {
        List<PartitionSeries> most = topByLag(
                groups,
                group -> group.partitions().stream()
                        .filter(partition -> !group.isShare() && (partition.committed() >= 0 || partition.lagKnown()))
                        .map(partition -> new PartitionSeries(group.groupId(), partition)),
                PartitionSeries::lag);
        List<PartitionSeries> known = most.stream()
                .filter(one -> one.partition().lagKnown()
                        && !unknown.has(one.partition().partition()))
                .toList();
        out.gauge("kafka_consumergroup_lag", "Consumer group lag in records, for the partitions with the most lag");
        known.forEach(one -> out.sample(one.lag(), one.labels()));
        addLagRemainders(out, knownLags(all, unknown), Set.copyOf(topics), known);
        out.gauge(
                "kafka_consumergroup_lag_seconds",
                "Age of the oldest unconsumed record, for the partitions with the most lag");
        known.forEach(one -> out.sample(one.partition().lagMs() / 1e3, one.labels()));
        out.gauge("kafka_consumergroup_current_offset", "Committed offset, for the partitions with the most lag");
        most.forEach(one -> out.sample(one.partition().committed(), one.labels()));
    }
}
