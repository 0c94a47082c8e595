package io.millrace.feature.mirror.cli;

import io.millrace.cli.terminal.DisplayFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

    private final List<JsonObject> includedTopics;
    private final List<JsonObject> excludedTopics;
    private final List<JsonObject> groups;
    private final JsonObject response;

    private SourcePlan(
            List<JsonObject> includedTopics,
            List<JsonObject> excludedTopics,
            List<JsonObject> groups,
            JsonObject response) {
        this.includedTopics = includedTopics;
        this.excludedTopics = excludedTopics;
        this.groups = groups;
        this.response = response;
    }

    static SourcePlan of(JsonObject response) {
        List<JsonObject> topics = LinkClient.objects(response.getJsonArray("topics"));
        return new SourcePlan(
                topics.stream()
                        .filter(topic -> topic.getString("trouble") == null)
                        .toList(),
                topics.stream()
                        .filter(topic -> topic.getString("trouble") != null)
                        .toList(),
                LinkClient.objects(response.getJsonArray("groups")),
                response);
    }

    long bytes() {
        return includedTopics.stream().mapToLong(SourcePlan::bytes).sum();
    }

    private static long bytes(JsonObject topic) {
        Long bytes = topic.getLong("bytes");
        return bytes == null ? 0 : bytes;
    }

    boolean isEmpty() {
        return includedTopics.isEmpty();
    }

    /** Describes what is truncated from this cluster's logs when its topics become mirrors. */
    String describeTruncation() {
        List<JsonObject> losing = includedTopics.stream()
                .filter(topic -> topic.getLong("cut", 0L) != null && topic.getLong("cut", 0L) > 0)
                .sorted(Comparator.comparingLong((JsonObject topic) -> topic.getLong("cut"))
                        .reversed())
                .toList();
        long records = losing.stream().mapToLong(topic -> topic.getLong("cut")).sum();
        return losing.isEmpty()
                ? "No records will be truncated, because the new source has all records of these topics."
                : DisplayFormat.count(records, "record")
                        + " will be truncated, because the new source does not have them: "
                        + DisplayFormat.names(losing.stream()
                                .map(topic -> topic.getLong("cut") + " in " + topic.getString("topic"))
                                .toList())
                        + ". They are saved next to the logs as unmirrored-OFFSET.log.";
    }

    /**
     * Returns the human-readable plan.
     *
     * @param link the link that would be created
     */
    List<String> lines(JsonObject link) {
        JsonObject source = link.getJsonObject("source");
        List<String> lines = new ArrayList<>();
        long partitions = includedTopics.stream()
                .mapToLong(topic -> topic.getLong("partitions"))
                .sum();
        lines.add("Mirroring from " + source.getString("bootstrap.servers") + " will include "
                + DisplayFormat.count(includedTopics.size(), "topic") + " with "
                + DisplayFormat.count(partitions, "partition")
                + size(link.getLong("max_bytes_per_second", 0L)) + ":");
        includedTopics.stream()
                .sorted(Comparator.comparingLong((JsonObject topic) -> bytes(topic))
                        .reversed())
                .limit(20)
                .forEach(topic -> lines.add("  " + topic.getString("topic") + ", "
                        + DisplayFormat.count(topic.getLong("partitions"), "partition")
                        + (topic.getLong("bytes") == null ? "" : ", " + DisplayFormat.bytes((double) bytes(topic)))));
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
                .map(group -> group.getString("group"))
                .filter(group -> !moving.contains(group))
                .toList();
        if (!others.isEmpty()) {
            lines.add("Committed offsets will not be mirrored for " + DisplayFormat.count(others.size(), "group")
                    + " of a type that this version does not support: " + DisplayFormat.names(others));
        }
        if (link.getBoolean("rules", false)) {
            lines.add(DisplayFormat.count(response.getLong("rules"), "ACL")
                    + " will be mirrored. ACLs are enforced only if access control is enabled.");
        }
        if (link.getBoolean("quotas", false)) {
            lines.add("Quotas will be copied for " + DisplayFormat.count(response.getLong("quotas"), "client") + ".");
        }
        if (!texts("configured_groups").isEmpty()) {
            lines.add("Group configs will be mirrored for: " + DisplayFormat.names(texts("configured_groups")));
        }
        List<String> dropped = texts("dropped_configs");
        dropped.stream().limit(MAX_DROPPED_CONFIGS).forEach(lines::add);
        if (dropped.size() > MAX_DROPPED_CONFIGS) {
            lines.add((dropped.size() - MAX_DROPPED_CONFIGS)
                    + " more configs are not mirrored. POST /admin/mirrors?dry_run lists them all.");
        }
        List<String> users = texts("users");
        if (!users.isEmpty() || source.getString("security.protocol", "").startsWith("SASL")) {
            lines.add("Users will not be mirrored, because Kafka does not expose their credentials. Create them on"
                    + " this cluster before they connect"
                    + (users.isEmpty() ? "." : ": " + DisplayFormat.names(users)));
        }
        excludedTopics.forEach(topic -> lines.add(
                "Topic " + topic.getString("topic") + " will not be mirrored: " + topic.getString("trouble")));
        absent(link.getJsonArray("topics", new JsonArray()))
                .forEach(topic -> lines.add(
                        "Topic " + topic + " does not exist at the source. It will be mirrored if it is created."));
        return lines;
    }

    /** Returns the literal names that match no topic, which are usually typos. */
    private List<String> absent(JsonArray wanted) {
        Set<String> found = Stream.concat(includedTopics.stream(), excludedTopics.stream())
                .map(topic -> topic.getString("topic"))
                .collect(Collectors.toSet());
        return wanted.stream()
                .map(String::valueOf)
                .filter(name -> !name.contains("*") && !found.contains(name))
                .toList();
    }

    private List<String> named(String... kinds) {
        return groups.stream()
                .filter(group -> List.of(kinds).contains(group.getString("kind")))
                .map(group -> group.getString("group"))
                .toList();
    }

    private String size(long throttle) {
        if (includedTopics.stream().allMatch(topic -> topic.getLong("bytes") == null)) {
            return "";
        }
        boolean throttled = throttle > 0 && throttle < BYTES_PER_SECOND;
        long seconds = Math.max(1, Math.round(bytes() / (throttled ? (double) throttle : BYTES_PER_SECOND)));
        boolean partial = includedTopics.stream().anyMatch(topic -> topic.getLong("bytes") == null);
        return " and " + (partial ? "at least " : "") + DisplayFormat.bytes((double) bytes()) + " (about "
                + CompactDurations.of(seconds) + " at " + (throttled ? DisplayFormat.bytes((double) throttle) : "50 MB")
                + "/s)";
    }

    private List<String> texts(String field) {
        return response.getJsonArray(field, new JsonArray()).stream()
                .map(String::valueOf)
                .toList();
    }
}
