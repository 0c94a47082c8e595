package io.millrace.feature.iceberg.table.merge;

import io.millrace.feature.iceberg.parquet.read.ColumnReader;
import io.millrace.feature.iceberg.parquet.read.ParquetReader;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.FileRangeReader;
import io.millrace.feature.iceberg.table.RejectionReasons;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Walks through the files of rejected records for a retry, one row group at a time, and tracks which of the records were found in the log
 * again. Confined to one retry.
 */
public final class RejectedRecords {
    /** Records further apart than this are read separately instead of scanning the log between them. */
    private static final long MAX_GAP = 1_000;

    private final Iterator<TableFile> files;
    private final FileRangeReader rangeReader;
    private final Map<String, BitSet> found = new HashMap<>();
    private final Map<String, Long> missingReasons = new HashMap<>();

    /** The records of the current row group that have not been found, by partition and offset. */
    private final Map<Integer, TreeMap<Long, Row>> pending = new TreeMap<>();

    private @Nullable ParquetReader reader;
    private BitSet foundInFile = new BitSet();
    private int nextRow;

    private record Row(int position, String reason) {}

    public RejectedRecords(List<TableFile> files, FileRangeReader rangeReader) {
        this.files = files.iterator();
        this.rangeReader = rangeReader;
    }

    /** Moves to the next row group; false when there is none. */
    public boolean next() throws IOException {
        pending.values()
                .forEach(rows -> rows.values().forEach(row -> RejectionReasons.count(missingReasons, row.reason(), 1)));
        pending.clear();
        ParquetReader open = reader;
        while (open == null || !open.nextGroup()) {
            if (!files.hasNext()) {
                return false;
            }
            DataFile file = files.next().file();
            open = new ParquetReader(file, rangeReader);
            foundInFile = new BitSet();
            found.put(file.name(), foundInFile);
            nextRow = 0;
        }
        reader = open;
        ColumnReader partitions = open.column(TableColumns.PARTITION_ID);
        ColumnReader offsets = open.column(TableColumns.OFFSET_ID);
        ColumnReader reasons = open.column(TableColumns.REASON_ID);
        while (partitions.next() && offsets.next() && reasons.next()) {
            pending.computeIfAbsent((int) partitions.longValue(), first -> new TreeMap<>())
                    .put(offsets.longValue(), new Row(nextRow++, new String(reasons.bytes(), StandardCharsets.UTF_8)));
        }
        return true;
    }

    /**
     * The ranges of the log that contain the records of the current row group.
     *
     * @param logStarts log start offsets, by partition
     */
    public List<OffsetRange> ranges(List<Long> logStarts) {
        List<OffsetRange> ranges = new ArrayList<>();
        pending.forEach((partition, rows) -> {
            Long from = rows.ceilingKey(logStarts.get(partition));
            while (from != null) {
                long last = from;
                Long next = rows.higherKey(last);
                for (; next != null && next - last <= MAX_GAP; next = rows.higherKey(last)) {
                    last = next;
                }
                ranges.add(new OffsetRange(partition, from, last + 1, -1));
                from = next;
            }
        });
        return ranges;
    }

    /** Whether this is a rejected record of the current row group. If so, it counts as found from now on. */
    public boolean claim(int partition, long offset) {
        TreeMap<Long, Row> rows = pending.get(partition);
        Row row = rows == null ? null : rows.remove(offset);
        if (row != null) {
            foundInFile.set(row.position());
        }
        return row != null;
    }

    /** The positions of the records of a file that were found. */
    public BitSet found(DataFile file) {
        return found.getOrDefault(file.name(), new BitSet());
    }

    /** Why the records that the log no longer has were rejected. Complete once {@link #next} has returned false. */
    public Map<String, Long> missingReasons() {
        return missingReasons;
    }
}
