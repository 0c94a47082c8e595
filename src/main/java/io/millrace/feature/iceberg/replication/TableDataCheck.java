package io.millrace.feature.iceberg.replication;

import io.millrace.common.text.Amounts;
import io.millrace.feature.iceberg.replication.FileListRequests.Selection;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.service.BrokerDataCheck;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names the tables that depend on the data files of a departing broker. Thread-safe because it has no state of its own. */
final class TableDataCheck implements BrokerDataCheck {
    private static final int MAX_NAMED_TABLES = 10;

    private final ClusterView cluster;
    private final ReferencedDataFiles referenced;
    private final StoredDataFiles stored;

    TableDataCheck(ClusterView cluster, ReferencedDataFiles referenced, StoredDataFiles stored) {
        this.cluster = cluster;
        this.referenced = referenced;
        this.stored = stored;
    }

    @Override
    public Future<List<String>> obstacles(int nodeId, Departure departure) {
        return referenced
                .query(Selection.ALL)
                .compose(references -> references.isComplete()
                        ? stored.query(
                                references.tables(),
                                inventory -> obstacles(nodeId, departure, references.tables(), inventory))
                        : Future.failedFuture(
                                "the coordinator of a partition of " + InternalTopics.TABLES + " is down or loading"));
    }

    private List<String> obstacles(
            int nodeId, Departure departure, List<TableFileSet> tables, FileInventory inventory) {
        ClusterImage image = cluster.image();
        Map<String, Integer> needed = new TreeMap<>();
        for (TableFileSet table : tables) {
            List<String> files =
                    inventory.neededFrom(nodeId, departure, table, FileReplicaPlacement.assigned(image, table));
            if (!files.isEmpty()) {
                needed.merge(table.name(), files.size(), Integer::sum);
            }
        }
        List<String> obstacles = new ArrayList<>();
        needed.entrySet().stream()
                .limit(MAX_NAMED_TABLES)
                .forEach(table -> obstacles.add("Table %s has %s without enough copies on other running brokers."
                        .formatted(table.getKey(), Amounts.count(table.getValue(), "data file"))));
        if (needed.size() > MAX_NAMED_TABLES) {
            obstacles.add("The same applies to " + Amounts.count(needed.size() - MAX_NAMED_TABLES, "more table") + ".");
        }
        if (!needed.isEmpty() && !inventory.unresponsive().isEmpty()) {
            obstacles.add("Brokers " + inventory.unresponsive() + " did not list their files.");
        }
        return obstacles;
    }
}
