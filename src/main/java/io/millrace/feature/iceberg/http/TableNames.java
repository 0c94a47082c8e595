package io.millrace.feature.iceberg.http;

import io.millrace.common.config.topic.TableSettings;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.Gathered;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maps catalog names to the tables of topics. Tables of rejected records have their own namespace, where they cannot
 * collide with a topic. They also appear alongside the topics unless a topic has that name. Thread-safe because it has
 * no state of its own.
 */
final class TableNames {
    /** The namespace of all table-enabled topics. */
    static final String TOPICS = "topics";
    /** The namespace of their rejected records, under the same names. */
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

    /** The separator of namespace levels. */
    private static final char LEVEL_SEPARATOR = '\u001F';

    private final ClusterView cluster;
    private final ScatterGather nodes;
    private final String list;

    /** @param list the name of the request that lists each broker's tables, in the form of {@link #of(TopicTable)} */
    TableNames(ClusterView cluster, ScatterGather nodes, String list) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.list = list;
    }

    /** A resolved table name. */
    record ResolvedName(String topic, boolean isRejected) {
        String path() {
            return "v1/namespaces/" + (isRejected ? REJECTED : TOPICS) + "/tables/" + topic;
        }
    }

    static String namespace(ApiRequest request, ProblemCode otherwise) {
        String name = request.pathParameter("namespace").replace(LEVEL_SEPARATOR, '.');
        if (!NAMESPACES.contains(name)) {
            throw new RequestRejectedException(
                    otherwise,
                    "Namespace '" + name + "' does not exist. Tables are in '" + TOPICS
                            + "', and their rejected records are in '" + REJECTED + "'.");
        }
        return name;
    }

    /** A table as its coordinator reports it. */
    record Listed(String topic, String name) {}

    /** Returns both tables of a topic. The table of rejected records is visible once it has rows. */
    static Stream<Listed> of(TopicTable table) {
        String topic = table.head().name();
        Listed rows = new Listed(topic, topic);
        return table.rejected().snapshots().isEmpty()
                ? Stream.of(rows)
                : Stream.of(rows, new Listed(topic, topic + TopicTable.REJECTED_SUFFIX));
    }

    /** Resolves the table named in a request. */
    Future<ResolvedName> resolve(ApiRequest request) {
        Optional<ResolvedName> dotted = resolveDotted(request);
        if (dotted.isPresent()) {
            return Future.succeededFuture(dotted.get());
        }
        // Clients first look up orders.snapshots as a table in a namespace, and continue only on a table-not-found
        // error.
        boolean isRejected = namespace(request, ProblemCode.TABLE_NOT_FOUND).equals(REJECTED);
        String name = request.pathParameter("table");
        if (isRejected || !name.endsWith(TopicTable.REJECTED_SUFFIX) || isTableEnabled(name)) {
            return Future.succeededFuture(new ResolvedName(name, isRejected));
        }
        return all(request)
                .map(responses -> own(responses.as(Listed.class)).contains(name)
                        ? new ResolvedName(name, false)
                        : new ResolvedName(
                                name.substring(0, name.length() - TopicTable.REJECTED_SUFFIX.length()), true));
    }

    /** Clients that split {@code topics.shop.orders} at every dot request the table {@code orders} in the namespace {@code topics.shop}. */
    private Optional<ResolvedName> resolveDotted(ApiRequest request) {
        String[] levels =
                request.pathParameter("namespace").replace(LEVEL_SEPARATOR, '.').split("\\.", 2);
        if (levels.length < 2 || !NAMESPACES.contains(levels[0])) {
            return Optional.empty();
        }
        String last = request.pathParameter("table");
        String topic = levels[1] + "." + last;
        boolean isMetadataTable = METADATA_TABLES.contains(last.toLowerCase(Locale.ROOT))
                && isTableEnabled(levels[1])
                && request.permissions().canSeeTopic(levels[1]);
        return isMetadataTable || !request.permissions().canSeeTopic(topic)
                ? Optional.empty()
                : Optional.of(new ResolvedName(topic, levels[0].equals(REJECTED)));
    }

    /** Returns whether a topic is table-enabled. */
    boolean isTableEnabled(String topic) {
        return cluster.image()
                .topic(topic)
                .filter(found -> TableSettings.isEnabled(found.overrides()))
                .isPresent();
    }

    /** Returns the names in one namespace that are visible to the caller. */
    Future<List<String>> listTables(ApiRequest request) {
        boolean isRejected = namespace(request, ProblemCode.NAMESPACE_NOT_FOUND).equals(REJECTED);
        return all(request).map(responses -> {
            // An enabled table is listed before its coordinator has created it.
            List<Listed> tables = Stream.concat(
                            responses.as(Listed.class).stream(),
                            cluster.image().topicsByName().keySet().stream()
                                    .filter(this::isTableEnabled)
                                    .map(topic -> new Listed(topic, topic)))
                    .distinct()
                    .toList();
            Set<String> own = own(tables);
            return tables.stream()
                    .filter(table -> request.permissions().canSeeTopic(table.topic()))
                    .filter(table -> isRejected ? !isOwn(table) : isOwn(table) || !own.contains(table.name()))
                    .map(table -> isRejected ? table.topic() : table.name())
                    .sorted()
                    .toList();
        });
    }

    /** The Iceberg protocol has no partial lists, and engines treat an unlisted table as dropped. */
    private Future<Gathered<JsonObject>> all(ApiRequest request) {
        return nodes.query(list, request)
                .compose(responses -> cluster.image()
                                .topic(InternalTopics.TABLES)
                                .map(responses::coversAllLeaders)
                                .orElse(true)
                        ? Future.succeededFuture(responses)
                        : Future.failedFuture(noCoordinator()));
    }

    static RequestRejectedException noCoordinator() {
        return new RequestRejectedException(
                ProblemCode.NO_COORDINATOR,
                "A table coordinator is down or did not respond. See 'millrace cluster status'.");
    }

    private static Set<String> own(List<Listed> tables) {
        return tables.stream().filter(TableNames::isOwn).map(Listed::name).collect(Collectors.toSet());
    }

    private static boolean isOwn(Listed table) {
        return table.name().equals(table.topic());
    }
}
