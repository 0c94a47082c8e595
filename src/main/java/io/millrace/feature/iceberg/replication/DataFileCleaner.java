package io.millrace.feature.iceberg.replication;

import io.millrace.common.Clock;
import io.millrace.feature.iceberg.files.LocalDataFiles;
import io.millrace.feature.iceberg.replication.ReferencedDataFiles.References;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the data files that this broker no longer needs. Its methods block. Confined to the reconciler's thread. */
final class DataFileCleaner {
    private static final Logger log = LoggerFactory.getLogger(DataFileCleaner.class);

    /** The minimum age of an orphan. Writing and committing a file takes less time than this. */
    private static final long MIN_AGE_MS = 2 * 3_600_000L;

    private final Clock clock;
    private final LocalDataFiles files;
    private final StoredDataFiles stored;

    DataFileCleaner(Clock clock, LocalDataFiles files, StoredDataFiles stored) {
        this.clock = clock;
        this.files = files;
        this.stored = stored;
    }

    /** Deletes the files of a table that is assigned to other brokers, once each of those has its copy. */
    void deleteMoved(TableFileSet table, List<Integer> assigned) throws IOException {
        List<String> local = table.filesWhere(files.sizes(table.uuid())::containsKey);
        if (local.isEmpty()) {
            return;
        }
        // The first check keeps files that still have to be fetched from here out of the second, which hides them.
        List<String> moved = moved(table, local, assigned);
        if (!moved.isEmpty()
                && files.deleteIfCopied(
                        table.uuid(), moved, () -> moved(table, moved, assigned).equals(moved))) {
            log.debug(
                    "Deleted {} data files of table {} that moved to brokers {}", moved.size(), table.name(), assigned);
        }
    }

    private List<String> moved(TableFileSet table, List<String> names, List<Integer> assigned) throws IOException {
        FileInventory inventory = stored.await(table);
        // Nothing is deleted while the inventory is incomplete.
        return inventory.unresponsive().isEmpty()
                ? names.stream()
                        .filter(file -> inventory.isFullyReplicated(table, file, assigned))
                        .toList()
                : List.of();
    }

    /**
     * Deletes files that no snapshot references any longer, and those left by failed commits, if all coordinators responded.
     *
     * @param uuids the tables that the coordinators were asked about
     */
    void deleteOrphans(Set<String> uuids, References references) throws IOException {
        if (!references.isComplete()) {
            return;
        }
        Map<String, Set<String>> referenced = references.tables().stream()
                .collect(Collectors.groupingBy(
                        TableFileSet::uuid,
                        Collectors.flatMapping(table -> table.sizes().keySet().stream(), Collectors.toSet())));
        Instant before = Instant.ofEpochMilli(clock.nowMs() - MIN_AGE_MS);
        int removed = 0;
        for (String table : uuids) {
            removed += files.deleteOrphans(table, referenced.getOrDefault(table, Set.of()), before);
        }
        if (removed > 0) {
            log.info("Deleted {} data files that are no longer referenced by any table", removed);
        }
    }
}
