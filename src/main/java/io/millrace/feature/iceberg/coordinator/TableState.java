package io.millrace.feature.iceberg.coordinator;

import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableSnapshot;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The mutable state of one table, built from its events. Confined to its coordinator. */
final class TableState {
    private static final Comparator<TableFile> BY_COMMIT = Comparator.comparingLong(TableFile::addedSequence)
            .thenComparing(file -> file.file().name());

    private final String uuid;
    private final TreeMap<Integer, TableColumns> schemas = new TreeMap<>();
    private final TreeMap<Long, TableSnapshot> snapshots = new TreeMap<>();
    private final Map<String, TableFile> files = new HashMap<>();

    /** The cached table version, or null after a change. */
    private @Nullable TableVersion version;

    TableState(String uuid) {
        this.uuid = uuid;
    }

    void apply(TableEvent.ColumnsSet set) {
        version = null;
        put(schemas, set.schemaId(), set.columns());
    }

    void apply(TableEvent.SnapshotSet set) {
        version = null;
        put(snapshots, set.sequence(), set.snapshot());
    }

    void apply(TableEvent.FileSet set) {
        version = null;
        put(files, set.name(), set.file());
    }

    private static <K, V> void put(Map<K, V> map, K key, @Nullable V value) {
        if (value == null) {
            map.remove(key);
        } else {
            map.put(key, value);
        }
    }

    boolean isEmpty() {
        return schemas.isEmpty() && snapshots.isEmpty() && files.isEmpty();
    }

    TableVersion version(long createdMs) {
        TableVersion known = version;
        if (known == null) {
            List<TableFile> sorted = files.values().stream().sorted(BY_COMMIT).toList();
            known = new TableVersion(uuid, createdMs, schemas, List.copyOf(snapshots.values()), sorted);
            version = known;
        }
        return known;
    }
}
