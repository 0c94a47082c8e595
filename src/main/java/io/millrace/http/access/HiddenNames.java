package io.millrace.http.access;

import io.millrace.common.config.topic.HoldSettings;
import io.millrace.coordinator.group.command.ShareGroupHeartbeat;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.topic.DlqSources;
import io.millrace.metadata.topic.HiddenTopics;
import io.millrace.security.access.AclAccess;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Removes from a report what concerns the topics and groups that its reader may not describe. An entry of a list, or a metric
 * series, is left out if it is about one. A message that names one is withheld as a whole, because it also has offsets and clients.
 * The alerts and counters of a group's failed jobs are also about the topics of those jobs. Confined to one request.
 */
final class HiddenNames {
    /** The JSON fields and metric labels that say what an entry is about. */
    private static final Map<String, ResourceKind> SUBJECTS = Map.of(
            "topic", ResourceKind.TOPIC,
            "table", ResourceKind.TOPIC,
            "view", ResourceKind.TOPIC,
            "group", ResourceKind.GROUP,
            "group_id", ResourceKind.GROUP,
            "consumergroup", ResourceKind.GROUP);

    /** The JSON fields that list the names and prefixes that a mirror link selects. */
    private static final Map<String, ResourceKind> SELECTIONS = Map.of(
            "topic_includes", ResourceKind.TOPIC,
            "topic_excludes", ResourceKind.TOPIC,
            "group_includes", ResourceKind.GROUP,
            "group_excludes", ResourceKind.GROUP);

    private static final Set<String> FAILED_JOB_ALERTS =
            Set.of(Kind.DELIVERY_LIMIT.label(), Kind.DEAD_LETTERS.label(), Kind.DEAD_LETTER_FLOOD.label());

    /** The health of a group tells whether its jobs are failing, and its lag counts them. */
    private static final Pattern JOB_SERIES = Pattern.compile(
            "kafka_server_sharegroupmetrics_deadletterqueue|millrace_share_delivery_limit_|millrace_group_(health|lag)");

    private static final String MASK = "***";

    /** The HTTP workers of a topic are one member of their group, whose ID ends with the topic's name. */
    private static final String QUEUE_MEMBER = ShareGroupHeartbeat.SESSIONLESS_PREFIX;

    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    private final ClusterImage image;
    private final AclAccess access;
    private final HiddenTopics topics;
    private final Set<String> hiddenHolders;

    HiddenNames(ClusterImage image, AclAccess access) {
        this.image = image;
        this.access = access;
        this.topics = new HiddenTopics(image, access);
        // Any text can be a group ID, so messages are searched only for those that alerts about retention holds name.
        this.hiddenHolders = image.topicsByName().values().stream()
                .filter(topic -> topic.overrides().containsKey(HoldSettings.GROUPS_KEY))
                .flatMap(topic -> Arrays.stream(topic.overrides()
                        .getOrDefault(HoldSettings.GROUPS_KEY, "")
                        .split(",", -1)))
                .map(String::strip)
                .filter(group -> isHidden(ResourceKind.GROUP, group))
                .collect(Collectors.toSet());
    }

    /** Returns a copy of a JSON value without what is hidden. */
    @Nullable
    Object fromJson(@Nullable Object value) {
        if (value instanceof JsonObject object) {
            JsonObject copy = new JsonObject();
            object.forEach(field -> copy.put(field.getKey(), fromField(field.getKey(), field.getValue())));
            return copy;
        }
        if (value instanceof JsonArray array) {
            JsonArray copy = new JsonArray();
            array.stream().filter(entry -> !isAboutHidden(entry)).forEach(entry -> copy.add(fromJson(entry)));
            return copy;
        }
        if (value instanceof String id
                && id.startsWith(QUEUE_MEMBER)
                && isHidden(ResourceKind.TOPIC, id.substring(QUEUE_MEMBER.length()))) {
            return QUEUE_MEMBER + MASK;
        }
        return value instanceof String text && text.contains(" ") && namesHidden(text) ? HiddenTopics.WITHHELD : value;
    }

    /** A caller who may edit a link gets its whole selection, because saving a masked one would change it. */
    private @Nullable Object fromField(String field, @Nullable Object value) {
        ResourceKind kind = SELECTIONS.get(field);
        if (kind == null || !(value instanceof JsonArray names) || access.allowsOnCluster(Operation.ALTER)) {
            return fromJson(value);
        }
        return new JsonArray(names.stream()
                .map(String::valueOf)
                .map(name -> !name.equals("*") && isHidden(kind, name) ? MASK : name)
                .toList());
    }

    private boolean isAboutHidden(@Nullable Object entry) {
        return entry instanceof JsonObject object
                && (isAlertOfHiddenJobs(object)
                        || SUBJECTS.keySet().stream()
                                .anyMatch(field ->
                                        object.getValue(field) instanceof String name && isHiddenSubject(field, name)));
    }

    private boolean isAlertOfHiddenJobs(JsonObject entry) {
        return entry.getValue("name") instanceof String name
                && FAILED_JOB_ALERTS.contains(name)
                && ((entry.getValue("group") instanceof String group && hasHiddenJobs(group))
                        || (entry.getValue("message") instanceof String message && namesHidden(message)));
    }

    /** A queue has its topic's name. The other topics of a group are known as the sources of its DLQ. */
    private boolean hasHiddenJobs(String group) {
        return topics.contains(group) || !access.describesSourcesOf(DlqSources.dlqOf(image, group));
    }

    /** Returns metrics in Prometheus's text format without the hidden series. */
    String fromMetrics(String metrics) {
        return metrics.lines()
                .filter(line -> line.startsWith("#") || !isHiddenSeries(line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private boolean isHiddenSeries(String line) {
        boolean isAboutJobs = JOB_SERIES.matcher(line).lookingAt();
        return LABEL.matcher(line).results().anyMatch(label -> {
            String name = unescape(label.group(2));
            return isHiddenSubject(label.group(1), name)
                    || (isAboutJobs && SUBJECTS.get(label.group(1)) == ResourceKind.GROUP && hasHiddenJobs(name));
        });
    }

    private static String unescape(String label) {
        return ESCAPE.matcher(label).replaceAll(escape -> escape.group(1).equals("n") ? "\n" : "$1");
    }

    private boolean isHiddenSubject(String field, String name) {
        ResourceKind kind = SUBJECTS.get(field);
        return kind != null && isHidden(kind, name);
    }

    /** An empty name stands for all others. */
    private boolean isHidden(ResourceKind kind, String name) {
        return !name.isEmpty() && !access.allows(Operation.DESCRIBE, kind, name);
    }

    private boolean namesHidden(String message) {
        return hiddenHolders.stream().anyMatch(group -> namesGroup(message, group)) || topics.areNamedIn(message);
    }

    private static boolean namesGroup(String message, String group) {
        return message.contains(group)
                && Pattern.compile("(?<![\\w-])" + Pattern.quote(group) + "(?![\\w-])")
                        .matcher(message)
                        .find();
    }
}
