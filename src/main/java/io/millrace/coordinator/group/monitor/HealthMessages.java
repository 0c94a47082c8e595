package io.millrace.coordinator.group.monitor;

import io.millrace.common.text.Amounts;
import io.millrace.coordinator.group.command.ViewGroups.MemberView;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains the health of a group, in the same words for alerts, the console and the CLI. Stateless. */
public final class HealthMessages {
    private static final int MAX_NAMED_PARTITIONS = 3;
    private static final long MINUTE_MS = 60_000;

    private HealthMessages() {}

    /** Explains the group's status. Only the partitions in {@code group} are named. */
    public static String explain(GroupLag group) {
        HealthStatus status = group.health().status();
        String message = explain(group, status);
        return message
                + bound(group.partitions())
                        .filter(bound -> !message.contains(bound))
                        .map(bound -> " " + bound)
                        .orElse("");
    }

    /** Explains a status that the group {@linkplain GroupLag#has has}. */
    static String explain(GroupLag group, HealthStatus status) {
        List<PartitionLag> affected = group.partitions().stream()
                .filter(partition -> partition.has(status))
                .sorted(Comparator.comparing(PartitionLag::health, Health.BY_SEVERITY.reversed()))
                .toList();
        String subject = "Group " + group.groupId();
        return switch (status) {
            case KEEPING_UP ->
                subject
                        + (group.view().members().isEmpty() && group.lag() == 0 ? " has no lag." : " is keeping up.")
                        + heldBack(affected)
                        + delayed(affected);
            case UNKNOWN -> "The health of group " + group.groupId() + " is unknown. " + unknownCause(affected);
            case CATCHING_UP ->
                subject + " is catching up: its lag is " + lag(affected) + ", with about "
                        + Amounts.duration(affected.get(0).health().catchUpMs().orElseThrow()) + " left.";
            case FAILING ->
                subject + " is failing: most of its latest jobs in " + names(affected)
                        + " have failed. 'millrace queue failed' shows the reasons. Fix the cause, then redrive the jobs.";
            case FALLING_BEHIND ->
                subject + " is falling behind in " + names(affected) + ": its lag of " + lag(affected)
                        + " is not shrinking. "
                        + blockingKey(group, affected)
                                .or(() -> bound(affected))
                                .orElse("Add consumers or speed up processing.");
            case STOPPED -> subject + " is stopped. " + stopped(group, affected);
            case STALLED ->
                subject + " is stalled" + (group.rebalanceBlocked() ? blocked(group) : stalled(group, affected));
            case LOSING_RECORDS -> subject + loss(affected);
        };
    }

    /** These records are not lag, but they explain why a {@code read_committed} consumer receives nothing. */
    private static String heldBack(List<PartitionLag> partitions) {
        List<PartitionLag> held =
                partitions.stream().filter(PartitionLag::awaitsTransaction).toList();
        long records = held.stream().mapToLong(PartitionLag::unstable).sum();
        return held.isEmpty()
                ? ""
                : " Open transactions hold back " + Amounts.count(records, "record") + " in " + names(held) + ".";
    }

    private static String delayed(List<PartitionLag> partitions) {
        long records = partitions.stream().mapToLong(PartitionLag::delayed).sum();
        return records == 0 ? "" : " Its lag includes " + Amounts.count(records, "delayed record") + ".";
    }

    private static Optional<String> bound(List<PartitionLag> partitions) {
        return partitions.stream()
                .flatMap(partition -> partition.bound().stream())
                .findFirst();
    }

    private static String unknownCause(List<PartitionLag> affected) {
        if (affected.isEmpty()) {
            return "You are not authorized to describe any of its topics.";
        }
        List<PartitionLag> unavailable =
                affected.stream().filter(partition -> !partition.isLagKnown()).toList();
        if (!unavailable.isEmpty()) {
            return "No broker reported the offsets of " + names(unavailable) + ".";
        }
        return affected.stream().allMatch(PartitionLag::isLagAssumed)
                ? "It has no committed offset for " + names(affected) + ", so all records there count as lag."
                : "It has lag, and too little recent progress to measure a trend.";
    }

    private static String stopped(GroupLag group, List<PartitionLag> affected) {
        return "No member of group " + group.groupId() + " is assigned " + names(affected) + ", where the lag is "
                + lag(affected) + ". "
                + (group.view().members().isEmpty()
                        ? "Start its consumers."
                        : "Check the subscriptions, or delete the offsets of topics that it no longer consumes.");
    }

    private static String blocked(GroupLag group) {
        List<MemberView> awaited = group.view().members().stream()
                .filter(MemberView::blocksRebalance)
                .toList();
        return ". Its rebalance is waiting for " + name(awaited.get(0)) + more(awaited.size() - 1)
                + " to rejoin. Restart that consumer.";
    }

    private static String stalled(GroupLag group, List<PartitionLag> affected) {
        PartitionLag first = affected.get(0);
        return " at offset " + first.nextOffset().orElse(0L) + " of " + first.partition() + more(affected.size() - 1)
                + ": the lag is " + lag(affected) + ", without progress for "
                + Amounts.duration(first.health().waitingMs())
                + " (group.alert.stalled.ms). "
                + blockingKey(group, affected).or(() -> bound(affected)).orElseGet(() -> stallAdvice(group, first));
    }

    /** Names the record but not its key, which requires READ on the topic. */
    private static Optional<String> blockingKey(GroupLag group, List<PartitionLag> affected) {
        // The command may be pasted into a shell.
        String groupId = group.groupId().matches("\\w[\\w.-]*") ? group.groupId() : "GROUP";
        return affected.stream()
                .flatMap(each -> each.blockingRecord().stream()
                        .map(record -> "The record at offset " + record.offset() + " of " + each.partition()
                                + " blocks " + Amounts.count(record.waiting(), "later record")
                                + " with its key, so more consumers will not help. If it cannot be processed, move it to"
                                + " the DLQ with 'millrace group dead-letter " + groupId + " "
                                + each.partition().topic() + ":"
                                + each.partition().partition() + " " + record.offset() + "'."))
                .findFirst();
    }

    /** The owner of a share partition is any of its members, which need not be the one that holds the record. */
    private static String stallAdvice(GroupLag group, PartitionLag stalled) {
        if (group.view().isShare() && group.view().members().size() > 1) {
            return "The group's page in the console shows whether records wait for a consumer, a retry or the DLQ.";
        }
        String consumer = group.view().members().stream()
                .filter(member -> stalled.ownerId().equals(Optional.of(member.memberId())))
                .map(HealthMessages::name)
                .findFirst()
                .orElse("its consumer");
        return "Check the logs of " + consumer + ", and restart it if it is hung.";
    }

    private static String loss(List<PartitionLag> affected) {
        PartitionLag worst = Collections.max(affected, Comparator.comparingLong(PartitionLag::lost));
        List<PartitionLag> lost =
                affected.stream().filter(partition -> partition.lost() > 0).toList();
        return !lost.isEmpty()
                ? " has lost "
                        + Amounts.count(
                                lost.stream().mapToLong(PartitionLag::lost).sum(), "record") + " from " + names(lost)
                        + ". The data was deleted before the group consumed it." + wouldSkip(affected)
                : " will lose data from " + worst.partition() + " in "
                        + Amounts.duration(
                                Math.max(MINUTE_MS, worst.health().lossInMs().orElseThrow()))
                        + ". Retention will delete records that the group has not consumed.";
    }

    private static String wouldSkip(List<PartitionLag> affected) {
        List<PartitionLag> overtaken =
                affected.stream().filter(partition -> partition.wouldSkip() > 0).toList();
        long records = overtaken.stream().mapToLong(PartitionLag::wouldSkip).sum();
        return records == 0
                ? ""
                : " A consumer with auto.offset.reset=latest, the default, would also skip "
                        + Amounts.count(records, "retained record") + " in " + names(overtaken)
                        + ". To read them, reset the offsets there to earliest.";
    }

    private static String lag(List<PartitionLag> partitions) {
        return Amounts.count(
                partitions.stream()
                        .mapToLong(partition -> partition.lag().orElse(0L))
                        .sum(),
                "record");
    }

    private static String name(MemberView member) {
        return member.client().clientId() + " at "
                + member.client().clientHost().replaceFirst("^/", "");
    }

    private static String names(List<PartitionLag> partitions) {
        return partitions.stream()
                        .limit(MAX_NAMED_PARTITIONS)
                        .map(partition -> partition.partition().toString())
                        .collect(Collectors.joining(", "))
                + more(partitions.size() - MAX_NAMED_PARTITIONS);
    }

    private static String more(int count) {
        return count > 0 ? " and " + Amounts.count(count) + " more" : "";
    }
}
