package io.millrace.feature.iceberg.runtime;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.coordinator.TopicTable;
import io.millrace.feature.iceberg.files.ListDataFilesRequest;
import io.millrace.feature.iceberg.files.ListDataFilesRequest.Response;
import io.millrace.feature.iceberg.files.LocalDataFiles;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Queries all table coordinators for the data files that this broker should store. Thread-safe because it has no state
 * of its own.
 */
final class ReferencedDataFiles {
    private static final long TIMEOUT_MS = 10_000;

    private final ClusterView cluster;
    private final TableShards shards;
    private final PeerCalls peers;
    private final int nodeId;

    ReferencedDataFiles(ClusterView cluster, TableShards shards, PeerCalls peers, int nodeId) {
        this.cluster = cluster;
        this.shards = shards;
        this.peers = peers;
        this.nodeId = nodeId;
    }

    /**
     * The combined responses. Immutable.
     *
     * @param isComplete whether every coordinator responded; if not, referenced files may be missing from {@code names}
     * @param names the file names by table UUID
     */
    record References(boolean isComplete, Map<String, Set<String>> names) {}

    /** Starts serving requests from other brokers. */
    Future<Void> serve() {
        return peers.serve(ListDataFilesRequest.KIND, this::listLocally);
    }

    private Future<Outcome<Response>> listLocally(int holder) {
        return shards.tables().map(found -> {
            Map<String, Set<String>> names = new HashMap<>();
            found.values().forEach(tables -> tables.forEach(table -> add(names, table, holder)));
            return Outcome.done(new Response(found.keySet(), names));
        });
    }

    private static void add(Map<String, Set<String>> names, TopicTable table, int holder) {
        Stream.of(table.rows(), table.rejected()).forEach(version -> {
            Set<String> files = names.computeIfAbsent(version.uuid(), first -> new HashSet<>());
            version.files().stream()
                    .map(file -> file.file().name())
                    .filter(name -> LocalDataFiles.replicas(name).contains(holder))
                    .forEach(files::add);
        });
    }

    Future<References> query() {
        Optional<TopicRegistration> topic = cluster.image().topic(InternalTopics.TABLES);
        if (topic.isEmpty()) {
            return Future.succeededFuture(new References(false, Map.of()));
        }
        List<Future<Outcome<Response>>> asked = cluster.image().brokers().keySet().stream()
                .map(node -> peers.call(node, ListDataFilesRequest.KIND, nodeId, TIMEOUT_MS))
                .toList();
        return Future.all(asked).map(all -> {
            Map<String, Set<String>> names = new HashMap<>();
            Set<Integer> heard = new HashSet<>();
            for (Outcome<Response> answer : all.<Outcome<Response>>list()) {
                if (answer instanceof Outcome.Done<Response> done) {
                    heard.addAll(done.value().shards());
                    names.putAll(done.value().names());
                }
            }
            return new References(heard.size() == topic.get().partitions().size(), names);
        });
    }
}
