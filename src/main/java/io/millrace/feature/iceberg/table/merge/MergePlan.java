package io.millrace.feature.iceberg.table.merge;

import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import io.millrace.feature.iceberg.table.rows.LatestRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Chooses the files to merge: neighbors of about the same size, so that a row is rewritten only a few times in its life. Stateless. */
public final class MergePlan {
    /** Neighbors are merged if all are below one of these sizes. Larger files stay as they are. */
    private static final long[] TIERS_BYTES = {256L << 10, 2L << 20, 32L << 20};

    private static final long MAX_BYTES = 128L << 20;

    /** The same in rows, for tables with one row per key, where the keys of a file must fit in memory. */
    private static final long[] TIERS_ROWS = {3_000, 30_000, LatestRows.MAX_KEYS};

    private static final int MIN_FILES = 8;

    /** Bounds the size of a commit, which has an event for each removed file. */
    private static final int MAX_FILES = 256;

    /** A file is rewritten on its own once more than half of its rows, and at least this many, are deleted. */
    private static final long MIN_DELETED_ROWS = 1_000;

    /** The retention period is divided into this many windows that are merged separately, so rows stay at most one window longer. */
    private static final int WINDOWS = 8;

    private static final long MICROS_PER_MS = 1_000;

    private MergePlan() {}

    /**
     * The files to merge next; empty if there is nothing to gain.
     *
     * @param isLatest whether the table has one row per key
     * @param retentionMs age at which rows leave the table; negative if they stay
     */
    public static List<TableFile> of(TableVersion table, boolean isLatest, long retentionMs) {
        List<TableFile> files = table.currentFilesInOrder().stream()
                .filter(file -> !file.isDeleteFile())
                .toList();
        if (!isLatest) {
            return neighbors(files, DataFile::sizeBytes, TIERS_BYTES, MAX_BYTES, retentionMs);
        }
        Map<String, Long> deleted = new HashMap<>();
        table.currentFiles()
                .forEach(file -> file.deletes().forEach((name, rows) -> deleted.merge(name, rows, Long::sum)));
        for (TableFile file : files) {
            long rows = deleted.getOrDefault(file.file().name(), 0L);
            if (rows >= MIN_DELETED_ROWS && 2 * rows > file.file().rowCount()) {
                return List.of(file);
            }
        }
        return neighbors(files, DataFile::rowCount, TIERS_ROWS, LatestRows.MAX_KEYS, retentionMs);
    }

    private static List<TableFile> neighbors(
            List<TableFile> files, ToLongFunction<DataFile> measure, long[] tiers, long maxSum, long retentionMs) {
        for (long tier : tiers) {
            List<TableFile> run = new ArrayList<>();
            long sum = 0;
            for (TableFile file : files) {
                long size = measure.applyAsLong(file.file());
                boolean extendsRun = size < tier
                        && sum + size <= maxSum
                        && run.size() < MAX_FILES
                        && (run.isEmpty() || window(file, retentionMs) == window(run.get(0), retentionMs));
                if (!extendsRun) {
                    if (run.size() >= MIN_FILES) {
                        return run;
                    }
                    run.clear();
                    sum = 0;
                }
                if (size < tier) {
                    run.add(file);
                    sum += size;
                }
            }
            if (run.size() >= MIN_FILES) {
                return run;
            }
        }
        return new ArrayList<>();
    }

    /** Retention removes whole files. Rows that were merged with newer ones again and again would never be old enough. */
    private static long window(TableFile file, long retentionMs) {
        return retentionMs < 0 ? 0 : file.file().newestMicros() / Math.max(1, retentionMs * MICROS_PER_MS / WINDOWS);
    }
}
