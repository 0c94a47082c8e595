package io.millrace.feature.iceberg.replication;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.common.Outcome;
import io.millrace.feature.iceberg.replication.FileListRequests.Referenced;
import io.millrace.feature.iceberg.replication.FileListRequests.Selection;
import io.millrace.feature.iceberg.runtime.TableShards;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Queries the table coordinators for the files of their tables. Thread-safe because it has no state of its own. */
final class ReferencedDataFiles {
    private final ClusterView cluster;
    private final TableShards shards;
    private final PeerCalls peers;

    ReferencedDataFiles(ClusterView cluster, TableShards shards, PeerCalls peers) {
        this.cluster = cluster;
        this.shards = shards;
        this.peers = peers;
    }

    /**
     * The combined responses. Immutable.
     *
     * @param isComplete whether exactly one coordinator responded for each shard; if not, tables may be missing or stale
     */
    record References(boolean isComplete, List<TableFileSet> tables) {}

    /** Starts serving requests from other brokers. */
    Future<Void> serve() {
        return peers.serve(
                FileListRequests.REFERENCED, selection -> listLocally(selection).map(Outcome::done));
    }

    /** Returns the selected tables among those that this broker coordinates. */
    Future<Referenced> listLocally(Selection selection) {
        return shards.tables()
                .map(found -> new Referenced(
                        found.keySet(),
                        found.values().stream()
                                .flatMap(List::stream)
                                .flatMap(TableFileSet::of)
                                .filter(table -> isSelected(table, selection))
                                .toList()));
    }

    private boolean isSelected(TableFileSet table, Selection selection) {
        return selection.equals(Selection.ALL)
                || selection.uuids().contains(table.uuid())
                || FileReplicaPlacement.assigned(cluster.image(), table).contains(selection.nodeId());
    }

    /** Returns all that two successive queries find. One alone can miss a table that moves to another coordinator meanwhile. */
    Future<References> queryTwice(Selection selection) {
        return query(selection)
                .compose(first -> query(selection)
                        .map(second -> new References(
                                first.isComplete() && second.isComplete(),
                                Stream.concat(first.tables().stream(), second.tables().stream())
                                        .toList())));
    }

    Future<References> query(Selection selection) {
        Optional<TopicRegistration> topic = cluster.image().topic(InternalTopics.TABLES);
        if (topic.isEmpty()) {
            return Future.succeededFuture(new References(false, List.of()));
        }
        List<PartitionRegistration> partitions = topic.get().partitions();
        return peers.callEach(
                        topic.get().leaders(), FileListRequests.REFERENCED, selection, FileListRequests.TIMEOUT_MS)
                .map(responses -> {
                    List<TableFileSet> tables = new ArrayList<>();
                    List<Integer> responded = new ArrayList<>();
                    for (Referenced response : responses.values()) {
                        responded.addAll(response.shards());
                        tables.addAll(response.tables());
                    }
                    return new References(
                            responded.size() == partitions.size()
                                    && Set.copyOf(responded).size() == partitions.size(),
                            tables);
                });
    }
}
