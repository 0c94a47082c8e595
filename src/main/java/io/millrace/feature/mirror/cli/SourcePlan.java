package io.millrace.feature.mirror.cli;

import io.millrace.cli.terminal.DisplayFormat;
import io.millrace.feature.mirror.http.LinkPlan;
import io.millrace.feature.mirror.http.LinkPlan.Group;
import io.millrace.feature.mirror.http.LinkPlan.Topic;
import io.millrace.feature.mirror.http.NewLink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the plan of a link for display. Immutable. */
final class SourcePlan {
    /** A broker's mirroring throughput when neither disk nor network is the limit. Shown as an estimate. */
    private static final double BYTES_PER_SECOND = 50 << 20;

    /** Kafka silently omits what the user is not authorized to see. */
    static final String UNSEEN_GROUPS =
            "Either the source has no matching groups, or the link's user lacks DESCRIBE and READ permission on them.";

    private static final int MAX_DROPPED_CONFIGS = 50;

    private final List<Topic> includedTopics;
    private final List<Topic> excludedTopics;
    private final List<Group> groups;
    private final LinkPlan response;

    private SourcePlan(List<Topic> includedTopics, List<Topic> excludedTopics, List<Group> groups, LinkPlan response) {
        this.includedTopics = includedTopics;
        this.excludedTopics = excludedTopics;
        this.groups = groups;
        this.response = response;
    }

    static SourcePlan of(LinkPlan response) {
        List<Topic> topics = response.topics();
        return new SourcePlan(
                topics.stream().filter(topic -> topic.error() == null).toList(),
                topics.stream().filter(topic -> topic.error() != null).toList(),
                response.groups(),
                response);
    }

    long bytes() {
        return includedTopics.stream().mapToLong(SourcePlan::bytes).sum();
    }

    private static long bytes(Topic topic) {
        Long bytes = topic.bytes();
        return bytes == null ? 0 : bytes;
    }

    private static long truncated(Topic topic) {
        return Objects.requireNonNullElse(topic.truncatedRecords(), 0L);
    }

    boolean isEmpty() {
        return includedTopics.isEmpty();
    }

    /** Describes what is truncated from this cluster's logs when its topics become mirrors. */
    String describeTruncation() {
        List<Topic> losing = includedTopics.stream()
                .filter(topic -> truncated(topic) > 0)
                .sorted(Comparator.comparingLong(SourcePlan::truncated).reversed())
                .toList();
        long records = losing.stream().mapToLong(SourcePlan::truncated).sum();
        return losing.isEmpty()
                ? "No records will be truncated, because the new source has all records of these topics."
                : DisplayFormat.count(records, "record")
                        + " will be truncated, because the new source does not have them: "
                        + DisplayFormat.names(losing.stream()
                                .map(topic -> topic.truncatedRecords() + " in " + topic.topic())
                                .toList())
                        + ". They are saved next to the logs as unmirrored-OFFSET.log.";
    }

    /**
     * Returns the human-readable plan.
     *
     * @param link the link that would be created
     */
    List<String> lines(NewLink link) {
        List<String> lines = new ArrayList<>();
        long partitions = includedTopics.stream().mapToLong(Topic::partitions).sum();
        lines.add("Mirroring from " + link.source().get("bootstrap.servers") + " will include "
                + DisplayFormat.count(includedTopics.size(), "topic") + " with "
                + DisplayFormat.count(partitions, "partition")
                + size(Objects.requireNonNullElse(link.maxBytesPerSecond(), 0L)) + ":");
        includedTopics.stream()
                .sorted(Comparator.comparingLong((Topic topic) -> bytes(topic)).reversed())
                .limit(20)
                .forEach(topic -> lines.add("  " + topic.topic() + ", "
                        + DisplayFormat.count(topic.partitions(), "partition")
                        + (topic.bytes() == null ? "" : ", " + DisplayFormat.bytes((double) bytes(topic)))));
        if (includedTopics.size() > 20) {
            lines.add("  and " + (includedTopics.size() - 20) + " more");
        }
        List<String> moving = named("classic", "consumer", "share", "streams");
        lines.add(
                moving.isEmpty()
                        ? "No committed offsets will be mirrored, because no consumer groups are visible. "
                                + UNSEEN_GROUPS
                        : "Committed offsets will be mirrored for " + DisplayFormat.count(moving.size(), "group") + ": "
                                + DisplayFormat.names(moving));
        List<String> others = groups.stream()
                .map(Group::group)
                .filter(group -> !moving.contains(group))
                .toList();
        if (!others.isEmpty()) {
            lines.add("Committed offsets will not be mirrored for " + DisplayFormat.count(others.size(), "group")
                    + " of a type that this version does not support: " + DisplayFormat.names(others));
        }
        if (link.rules()) {
            lines.add(DisplayFormat.count(response.rules(), "ACL")
                    + " will be mirrored. ACLs are enforced only if access control is enabled.");
        }
        if (link.quotas()) {
            lines.add("Quotas will be copied for " + DisplayFormat.count(response.quotas(), "client") + ".");
        }
        if (!response.configuredGroups().isEmpty()) {
            lines.add("Group configs will be mirrored for: " + DisplayFormat.names(response.configuredGroups()));
        }
        List<String> dropped = response.droppedConfigs();
        dropped.stream().limit(MAX_DROPPED_CONFIGS).forEach(lines::add);
        if (dropped.size() > MAX_DROPPED_CONFIGS) {
            lines.add((dropped.size() - MAX_DROPPED_CONFIGS)
                    + " more configs are not mirrored. POST /admin/mirrors?dry_run lists them all.");
        }
        List<String> users = response.users();
        if (!users.isEmpty()
                || link.source().getOrDefault("security.protocol", "").startsWith("SASL")) {
            lines.add("Users will not be mirrored, because Kafka does not expose their credentials. Create them on"
                    + " this cluster before they connect"
                    + (users.isEmpty() ? "." : ": " + DisplayFormat.names(users)));
        }
        excludedTopics.forEach(
                topic -> lines.add("Topic " + topic.topic() + " will not be mirrored: " + topic.error()));
        absent(link.topics())
                .forEach(topic -> lines.add(
                        "Topic " + topic + " does not exist at the source. It will be mirrored if it is created."));
        return lines;
    }

    /** Returns the literal names that match no topic, which are usually typos. */
    private List<String> absent(List<String> wanted) {
        Set<String> found = Stream.concat(includedTopics.stream(), excludedTopics.stream())
                .map(Topic::topic)
                .collect(Collectors.toSet());
        return wanted.stream()
                .filter(name -> !name.contains("*") && !found.contains(name))
                .toList();
    }

    private List<String> named(String... kinds) {
        return groups.stream()
                .filter(group -> List.of(kinds).contains(group.kind()))
                .map(Group::group)
                .toList();
    }

    private String size(long throttle) {
        if (includedTopics.stream().allMatch(topic -> topic.bytes() == null)) {
            return "";
        }
        boolean throttled = throttle > 0 && throttle < BYTES_PER_SECOND;
        long seconds = Math.max(1, Math.round(bytes() / (throttled ? (double) throttle : BYTES_PER_SECOND)));
        boolean partial = includedTopics.stream().anyMatch(topic -> topic.bytes() == null);
        return " and " + (partial ? "at least " : "") + DisplayFormat.bytes((double) bytes()) + " (about "
                + CompactDurations.of(seconds) + " at " + (throttled ? DisplayFormat.bytes((double) throttle) : "50 MB")
                + "/s)";
    }
}
