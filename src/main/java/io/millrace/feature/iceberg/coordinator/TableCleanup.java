package io.millrace.feature.iceberg.coordinator;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.feature.iceberg.coordinator.TableCommand.CleanUp;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableSnapshot;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Table maintenance: expires snapshots, applies row retention, and drops files that are no longer readable. Confined to
 * one decision.
 */
final class TableCleanup {
    private static final long MICROS_PER_MS = 1_000;
    private static final int EMPTY_TABLE_SCHEMAS = 10;

    private final DecisionBuilder<TableEvent> decisionBuilder;
    private final TableCommit commit;

    TableCleanup(DecisionBuilder<TableEvent> decisionBuilder, TableCommit commit) {
        this.decisionBuilder = decisionBuilder;
        this.commit = commit;
    }

    void cleanUp(CleanUp cleanUp) {
        for (TableVersion version :
                List.of(commit.table().rows(), commit.table().rejected())) {
            expireSnapshots(version, cleanUp.snapshotRetention(), cleanUp.retentionMs() >= 0);
            purgeSnapshots(version, cleanUp.snapshotRetention());
            if (cleanUp.retentionMs() >= 0) {
                deleteExpiredFiles(version, (decisionBuilder.nowMs() - cleanUp.retentionMs()) * MICROS_PER_MS);
            }
        }
    }

    /**
     * With retention, the minimum snapshot count does not apply. Otherwise an idle table would keep deleted rows in old
     * snapshots.
     */
    private void expireSnapshots(TableVersion version, SnapshotRetention snapshotRetention, boolean forgets) {
        List<TableSnapshot> listed = version.listedSnapshots();
        int least = forgets ? 1 : snapshotRetention.minSnapshots();
        for (int index = 0; index < listed.size(); index++) {
            int newer = listed.size() - 1 - index;
            TableSnapshot snapshot = listed.get(index);
            boolean isOld =
                    snapshot.timestampMs() < decisionBuilder.nowMs() - snapshotRetention.snapshotMs() && newer >= least;
            if (isOld || newer >= snapshotRetention.maxSnapshots()) {
                decisionBuilder.emit(new TableEvent.SnapshotSet(
                        version.uuid(), snapshot.sequence(), snapshot.expired(decisionBuilder.nowMs())));
            }
        }
    }

    private void purgeSnapshots(TableVersion version, SnapshotRetention snapshotRetention) {
        String uuid = version.uuid();
        List<TableSnapshot> all = version.snapshots();
        if (all.isEmpty()) {
            // Each newly registered schema changes the columns of an empty table.
            version.schemas()
                    .headMap(version.schemas().lastKey() - EMPTY_TABLE_SCHEMAS + 1)
                    .keySet()
                    .forEach(schema -> decisionBuilder.emit(new TableEvent.ColumnsSet(uuid, schema, null)));
            return;
        }
        long expiredBeforeMs = decisionBuilder.nowMs() - snapshotRetention.graceMs();
        List<TableSnapshot> left = new ArrayList<>();
        for (int index = 0; index < all.size(); index++) {
            TableSnapshot snapshot = all.get(index);
            boolean isSurplus = all.size() - index > snapshotRetention.maxRetained();
            if (isSurplus || (snapshot.isExpired() && snapshot.expiredMs() <= expiredBeforeMs)) {
                decisionBuilder.emit(new TableEvent.SnapshotSet(uuid, snapshot.sequence(), null));
            } else {
                left.add(snapshot);
            }
        }
        long oldest = left.get(0).sequence();
        List<TableFile> files = version.files().stream()
                .filter(file -> file.isCurrent() || file.removedSequence() > oldest)
                .toList();
        version.files().stream()
                .filter(file -> !file.isCurrent() && file.removedSequence() <= oldest)
                .forEach(file -> decisionBuilder.emit(
                        new TableEvent.FileSet(uuid, file.file().name(), null)));
        Set<Integer> used = Stream.concat(
                        left.stream().map(TableSnapshot::schemaId),
                        files.stream().map(TableFile::schemaId))
                .collect(Collectors.toSet());
        version.schemas().headMap(version.schemas().lastKey()).keySet().stream()
                .filter(schema -> !used.contains(schema))
                .forEach(schema -> decisionBuilder.emit(new TableEvent.ColumnsSet(uuid, schema, null)));
    }

    /** Deletes the files whose newest row is past retention. */
    private void deleteExpiredFiles(TableVersion version, long beforeMicros) {
        Set<String> old = version.currentFiles().stream()
                .filter(file -> file.file().newestMicros() < beforeMicros)
                .map(file -> file.file().name())
                .collect(Collectors.toSet());
        new SnapshotChange(commit.table().topic(), version, version.schemas().lastKey(), List.of())
                .remove(old)
                .emit(decisionBuilder, decisionBuilder.nowMs());
    }
}
