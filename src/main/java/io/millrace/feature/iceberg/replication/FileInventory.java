package io.millrace.feature.iceberg.replication;

import io.millrace.metadata.service.BrokerDataCheck.Departure;
import java.util.List;
import java.util.Map;

/**
 * The data files that the running brokers found on their disks. Immutable.
 *
 * @param listings the file sizes by node ID, table UUID and file name, for the brokers that responded
 * @param unresponsive the running brokers that did not respond
 */
record FileInventory(Map<Integer, Map<String, Map<String, Long>>> listings, List<Integer> unresponsive) {
    /** Returns the brokers that have a complete copy of the file. */
    List<Integer> holders(TableFileSet table, String file) {
        return listings.entrySet().stream()
                .filter(broker -> table.isComplete(file, broker.getValue().getOrDefault(table.uuid(), Map.of())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether each of the assigned brokers, of which there is at least one, has the file. */
    boolean isFullyReplicated(TableFileSet table, String file, List<Integer> assigned) {
        return !assigned.isEmpty() && holders(table, file).containsAll(assigned);
    }

    /** Returns the files for which the table depends on a broker that is about to leave. */
    List<String> neededFrom(int nodeId, Departure departure, TableFileSet table, List<Integer> assigned) {
        if (!listings.containsKey(nodeId)) {
            // The broker may have any file. Require what a commit guarantees: two copies, where there can be two.
            int required = assigned.stream().filter(listings::containsKey).count() > 1 ? 2 : 1;
            return table.filesWhere(file -> holders(table, file).size() < required);
        }
        List<Integer> remaining = departure == Departure.STOP
                ? assigned
                : assigned.stream().filter(broker -> broker != nodeId).toList();
        return table.filesWhere(
                file -> holders(table, file).contains(nodeId) && !isFullyReplicated(table, file, remaining));
    }
}
