package io.millrace.feature.mirror.http;

import io.millrace.feature.mirror.runtime.LinkHealth;
import io.millrace.feature.mirror.runtime.MirrorService;
import io.millrace.feature.mirror.runtime.MirroredPartition;
import io.millrace.http.ApiRequest;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MirrorLink;
import io.millrace.metadata.NameFilter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Aggregates mirror progress from all brokers, each of which reports the partitions it leads. Thread-safe because its
 * dependencies are.
 */
final class MirrorStatus {
    private static final String NAME = "mirror-status";

    private static final NameFilter NO_NAMES = new NameFilter(List.of(), List.of());

    private final MirrorService mirrors;
    private final ClusterView cluster;
    private final ScatterGather nodes;

    MirrorStatus(MirrorService mirrors, ClusterView cluster, ScatterGather nodes) {
        this.mirrors = mirrors;
        this.cluster = cluster;
        this.nodes = nodes;
        nodes.registerSync(NAME, request -> ofThisNode());
    }

    private JsonArray ofThisNode() {
        JsonArray all = new JsonArray();
        mirrors.links().forEach((name, link) -> {
            link.error().ifPresent(why -> all.add(errorJson(name, "", why)));
            mirrors.errors(name).forEach((topic, why) -> all.add(errorJson(name, topic, why)));
            link.health()
                    .offsetErrors()
                    .forEach(error -> all.add(errorJson(name, "", error).put("kind", "offsets")));
            link.health().settingsError().ifPresent(error -> all.add(errorJson(name, "", error)));
            link.health()
                    .unmirrored()
                    .forEach((topic, offsets) ->
                            all.add(errorJson(name, topic, LinkHealth.describeUnmirrored(topic, offsets))
                                    .put("kind", "left_behind")));
            for (MirroredPartition partition : link.partitions().values()) {
                all.add(new JsonObject()
                        .put("link", name)
                        .put("topic", partition.topicPartition().topic())
                        .put("partition", partition.topicPartition().partition())
                        .put("end", partition.end())
                        .put("bytes", partition.bytes())
                        .put(
                                "source_end",
                                partition.sourceEnd() == MirroredPartition.UNKNOWN ? null : partition.sourceEnd())
                        .put("records_behind", partition.recordLag())
                        .put("ms_behind", partition.timeLagMs())
                        .put(
                                "lag_known",
                                partition.isCurrent() && !link.link().options().paused())
                        .put("first_copy", !partition.wasComplete())
                        .put("trouble", partition.error().orElse(null)));
            }
        });
        return all;
    }

    private static JsonObject errorJson(String link, String topic, String why) {
        return new JsonObject().put("link", link).put("topic", topic).put("trouble", why);
    }

    /** All links, without their partitions. */
    Future<JsonObject> ofAll(ApiRequest request) {
        return nodes.query(NAME, request).map(answers -> {
            JsonArray links = new JsonArray();
            cluster.image().mirrors().links().keySet().stream()
                    .sorted()
                    .forEach(name -> links.add(of(name, answers, false)));
            return new JsonObject().put("mirrors", links).put("unanswered", new JsonArray(answers.unresponsive()));
        });
    }

    /** One link with its topics and partitions. */
    Future<JsonObject> of(String link, ApiRequest request) {
        return nodes.query(NAME, request)
                .map(answers -> of(link, answers, true).put("unanswered", new JsonArray(answers.unresponsive())));
    }

    private JsonObject of(String name, ScatterGather.Responses answers, boolean whole) {
        ClusterImage image = cluster.image();
        MirrorLink link = image.mirrors().links().get(name);
        Map<String, List<JsonObject>> found = new TreeMap<>();
        JsonArray troubles = new JsonArray();
        answers.results().stream()
                .filter(element -> element.getString("link").equals(name))
                .forEach(element -> {
                    String topic = element.getString("topic");
                    if (element.containsKey("partition")) {
                        found.computeIfAbsent(topic, first -> new ArrayList<>()).add(element);
                    } else {
                        troubles.add(new JsonObject()
                                .put("topic", topic)
                                .put("kind", element.getString("kind", "sync"))
                                .put("trouble", element.getString("trouble")));
                    }
                });
        JsonArray topics = new JsonArray();
        long following = 0;
        long own = 0;
        long records = 0;
        long behindMs = 0;
        boolean lagKnown = true;
        Map<String, String> states = states(image, name);
        for (Map.Entry<String, String> state : states.entrySet()) {
            List<JsonObject> partitions = found.getOrDefault(state.getKey(), List.of());
            boolean follows = state.getValue().equals("follows");
            long topicRecords = follows ? sum(partitions, "records_behind") : 0;
            long topicMs = follows ? max(partitions, "ms_behind") : 0;
            following += follows ? 1 : 0;
            own += follows ? 0 : 1;
            records += topicRecords;
            behindMs = Math.max(behindMs, topicMs);
            boolean known = !follows || isLagKnown(image, state.getKey(), partitions);
            lagKnown &= known;
            topics.add(topic(state.getKey(), state.getValue(), topicRecords, topicMs, follows ? partitions : List.of())
                    .put("lag_known", known));
        }
        JsonObject json = settings(link == null ? new MirrorLink(name, Map.of(), NO_NAMES, NO_NAMES, 0) : link)
                .put("following", following)
                .put("own", own)
                .put("records_behind", records)
                .put("ms_behind", behindMs)
                .put("lag_known", lagKnown && !lacksTopics(troubles, states.keySet()))
                .put(
                        "stalled_partitions",
                        found.values().stream()
                                .flatMap(List::stream)
                                .filter(partition -> partition.getString("trouble") != null)
                                .count())
                .put("troubles", troubles);
        return whole ? json.put("topics", topics) : json;
    }

    /** Whether an error keeps topics from being created here. Their records are missing from the lag of the link. */
    private static boolean lacksTopics(JsonArray troubles, Set<String> linked) {
        return troubles.stream()
                .map(JsonObject.class::cast)
                .filter(trouble -> trouble.getString("kind").equals("sync"))
                .map(trouble -> trouble.getString("topic"))
                .anyMatch(topic -> topic.isEmpty() ? linked.isEmpty() : !linked.contains(topic));
    }

    /** Without the client settings of the source, which can contain passwords. */
    static JsonObject settings(MirrorLink link) {
        return new JsonObject()
                .put("name", link.name())
                .put("source", link.address())
                .put("topics_wanted", new JsonArray(link.topics().includes()))
                .put("topics_unwanted", new JsonArray(link.topics().excludes()))
                .put("groups_wanted", new JsonArray(link.groups().includes()))
                .put("groups_unwanted", new JsonArray(link.groups().excludes()))
                .put("paused", link.options().paused())
                .put("max_bytes_per_second", link.options().maxBytesPerSecond())
                .put("rules", link.options().syncsAcls());
    }

    /** A partition without a report, or without a recent response of the source, has an unknown lag and not a lag of zero. */
    private static boolean isLagKnown(ClusterImage image, String topic, List<JsonObject> partitions) {
        long known = partitions.stream()
                .filter(partition -> partition.getBoolean("lag_known", partition.getValue("source_end") != null))
                .map(partition -> partition.getInteger("partition"))
                .distinct()
                .count();
        return image.topic(topic)
                .filter(found -> found.partitions().size() == known)
                .isPresent();
    }

    private static JsonObject topic(
            String name, String state, long records, long behindMs, List<JsonObject> partitions) {
        return new JsonObject()
                .put("topic", name)
                .put("state", state)
                .put("records_behind", records)
                .put("ms_behind", behindMs)
                .put("end", sum(partitions, "end"))
                .put("bytes", sum(partitions, "bytes"))
                .put("source_end", sum(partitions, "source_end"))
                .put(
                        "partitions",
                        new JsonArray(partitions.stream()
                                .sorted(Comparator.comparingInt(partition -> partition.getInteger("partition")))
                                .map(partition -> {
                                    JsonObject copy = partition.copy();
                                    copy.remove("link");
                                    copy.remove("topic");
                                    return copy;
                                })
                                .toList()));
    }

    /** Returns the current state of each topic that a link has mirrored. */
    private static Map<String, String> states(ClusterImage image, String link) {
        Map<String, String> states = new TreeMap<>();
        image.mirrors().topics().forEach((id, mirror) -> {
            if (mirror.link().equals(link)) {
                image.topic(id).ifPresent(topic -> states.put(topic.name(), mirror.mirroring() ? "follows" : "own"));
            }
        });
        return states;
    }

    private static long sum(List<JsonObject> partitions, String field) {
        return partitions.stream()
                .mapToLong(partition -> partition.getLong(field, 0L) == null ? 0 : partition.getLong(field, 0L))
                .sum();
    }

    private static long max(List<JsonObject> partitions, String field) {
        return partitions.stream()
                .mapToLong(partition -> partition.getLong(field, 0L))
                .max()
                .orElse(0);
    }
}
