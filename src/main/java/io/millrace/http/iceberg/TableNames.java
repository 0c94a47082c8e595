package io.millrace.http.iceberg;

import io.millrace.cluster.ClusterView;
import io.millrace.cluster.InternalTopics;
import io.millrace.config.TableSettings;
import io.millrace.coordinator.table.TopicTable;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import io.millrace.http.cluster.EveryNode;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names under which a catalog shows the tables of topics. Records that did not fit have a namespace of their own, where no topic can be in their way; beside
 * the topics they are there as well, unless a topic has taken that name. Thread-safe because it has no state of its own.
 */
final class TableNames {
    /** All topics that are tables. */
    static final String TOPICS = "topics";
    /** By the same names, what did not fit into those. */
    static final String REJECTED = "rejected";

    static final List<String> NAMESPACES = List.of(TOPICS, REJECTED);
    /** Engines derive these from a table, as in {@code orders.snapshots}, after the catalog has answered that there is no such table. */
    private static final Set<String> METADATA_TABLES = Set.of(
            "entries",
            "files",
            "data_files",
            "delete_files",
            "history",
            "metadata_log_entries",
            "snapshots",
            "refs",
            "manifests",
            "partitions",
            "all_data_files",
            "all_delete_files",
            "all_files",
            "all_manifests",
            "all_entries",
            "position_deletes",
            "changes");

    /** What clients put between the levels of a namespace. */
    private static final char LEVEL = '\u001F';

    private final ClusterView cluster;
    private final EveryNode nodes;
    private final String list;

    /** @param list name of the question to every node for its tables, as {@link #of(TopicTable)} has them */
    TableNames(ClusterView cluster, EveryNode nodes, String list) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.list = list;
    }

    /** What a name stands for. */
    record Meant(String topic, boolean isRejected) {
        String path() {
            return "v1/namespaces/" + (isRejected ? REJECTED : TOPICS) + "/tables/" + topic;
        }
    }

    static String namespace(ApiRequest request, ProblemCode otherwise) {
        String name = request.pathParameter("namespace").replace(LEVEL, '.');
        if (!NAMESPACES.contains(name)) {
            throw new RequestRefused(
                    otherwise,
                    "Namespace '" + name + "' does not exist. Tables are in '" + TOPICS
                            + "', and their rejected records are in '" + REJECTED + "'.");
        }
        return name;
    }

    /** Both tables of a topic; the second one is there for readers once it has something. */
    static Stream<JsonObject> of(TopicTable table) {
        String topic = table.head().name();
        JsonObject rows = new JsonObject().put("topic", topic).put("name", topic);
        return table.rejected().snapshots().isEmpty()
                ? Stream.of(rows)
                : Stream.of(rows, new JsonObject().put("topic", topic).put("name", topic + TopicTable.REJECTED));
    }

    /** The table that a request names. */
    Future<Meant> meant(ApiRequest request) {
        Optional<Meant> dotted = dotted(request);
        if (dotted.isPresent()) {
            return Future.succeededFuture(dotted.get());
        }
        // Clients look for orders.snapshots as a table in a namespace first, and go on when it is the table that is
        // missing.
        boolean isRejected = namespace(request, ProblemCode.TABLE_NOT_FOUND).equals(REJECTED);
        String name = request.pathParameter("table");
        if (isRejected || !name.endsWith(TopicTable.REJECTED) || isWanted(name)) {
            return Future.succeededFuture(new Meant(name, isRejected));
        }
        return all(request)
                .map(answers -> own(answers.found()).contains(name)
                        ? new Meant(name, false)
                        : new Meant(name.substring(0, name.length() - TopicTable.REJECTED.length()), true));
    }

    /** Clients that split {@code topics.shop.orders} at every dot request the table {@code orders} in the namespace {@code topics.shop}. */
    private Optional<Meant> dotted(ApiRequest request) {
        String[] levels = request.pathParameter("namespace").replace(LEVEL, '.').split("\\.", 2);
        if (levels.length < 2 || !NAMESPACES.contains(levels[0])) {
            return Optional.empty();
        }
        String last = request.pathParameter("table");
        String topic = levels[1] + "." + last;
        boolean isMetadataTable = METADATA_TABLES.contains(last.toLowerCase(Locale.ROOT))
                && isWanted(levels[1])
                && request.rights().seeTopic(levels[1]);
        return isMetadataTable || !request.rights().seeTopic(topic)
                ? Optional.empty()
                : Optional.of(new Meant(topic, levels[0].equals(REJECTED)));
    }

    /** Whether a topic is to be a table. */
    boolean isWanted(String topic) {
        return cluster.image()
                .topic(topic)
                .filter(found -> TableSettings.isEnabled(found.overrides()))
                .isPresent();
    }

    /** The names of one namespace that somebody may see. */
    Future<List<String>> in(ApiRequest request) {
        boolean isRejected = namespace(request, ProblemCode.NAMESPACE_NOT_FOUND).equals(REJECTED);
        return all(request).map(answers -> {
            Set<String> own = own(answers.found());
            return answers.found().stream()
                    .filter(table -> request.rights().seeTopic(table.getString("topic")))
                    .filter(table ->
                            isRejected ? !isOwn(table) : isOwn(table) || !own.contains(table.getString("name")))
                    .map(table -> table.getString(isRejected ? "topic" : "name"))
                    .sorted()
                    .toList();
        });
    }

    /** The Iceberg protocol has no partial list, and an engine takes a table that is not listed for dropped. */
    private Future<EveryNode.Answers> all(ApiRequest request) {
        return nodes.ask(list, request)
                .compose(answers -> cluster.image()
                                .topic(InternalTopics.TABLES)
                                .map(answers::cover)
                                .orElse(true)
                        ? Future.succeededFuture(answers)
                        : Future.failedFuture(noCoordinator()));
    }

    static RequestRefused noCoordinator() {
        return new RequestRefused(
                ProblemCode.NO_COORDINATOR,
                "A table coordinator is down or did not respond. See 'millrace cluster status'.");
    }

    private static Set<String> own(List<JsonObject> tables) {
        return tables.stream()
                .filter(TableNames::isOwn)
                .map(table -> table.getString("name"))
                .collect(Collectors.toSet());
    }

    private static boolean isOwn(JsonObject table) {
        return table.getString("name").equals(table.getString("topic"));
    }
}
