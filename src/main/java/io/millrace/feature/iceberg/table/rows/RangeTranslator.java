package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.DataFileFactory;
import io.millrace.feature.iceberg.table.RejectionReasons;
import io.millrace.feature.iceberg.table.SourceSchemas;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.rows.RangeTranslation.Translated;
import io.millrace.feature.schemas.type.FramedPayload;
import io.millrace.feature.schemas.type.SchemaMismatchException;
import io.millrace.log.record.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Translates one record at a time: first adds the columns that it needs, then writes its row. */
public final class RangeTranslator implements RangeTranslation {
    private static final String TIMESTAMP_OUT_OF_RANGE =
            "The record timestamp is out of range for the table: it is more than 292,000 years from 1970,"
                    + " which overflows a 64-bit microsecond column.";

    private final DataFileFactory files;
    private final DataFileFactory rejectedFiles;
    private final PayloadTranslator keys;
    private final PayloadTranslator values;
    private final List<DataFile> finished = new ArrayList<>();
    private final Map<String, Long> reasons = new LinkedHashMap<>();
    private long finishedBytes;
    private final @Nullable LatestRows latestRows;
    private boolean hasOnlyExpectedColumns;
    private TableColumns table;
    private @Nullable RowFile rows;
    private @Nullable RejectedFile rejected;

    /**
     * Starts a translation.
     *
     * @param table the table's current schema
     * @param rejectedFiles creates the files for {@link TableColumns#REJECTED}
     * @param isLatest whether the table has one row per key; if so, tombstones produce no rows and each key's row is
     *     tracked
     */
    public RangeTranslator(
            TableColumns table,
            DataFileFactory files,
            DataFileFactory rejectedFiles,
            RowSchemas schemas,
            boolean isLatest) {
        this.latestRows = isLatest ? new LatestRows() : null;
        this.table = table;
        this.files = files;
        this.rejectedFiles = rejectedFiles;
        this.keys = PayloadTranslator.keys(schemas);
        this.values = PayloadTranslator.values(schemas);
    }

    /** Starts a translation for an append-only table. */
    public RangeTranslator(
            TableColumns table, DataFileFactory files, DataFileFactory rejectedFiles, RowSchemas schemas) {
        this(table, files, rejectedFiles, schemas, false);
    }

    @Override
    public void beginEmptyTable() {
        table = InitialColumns.startingColumns(table);
        hasOnlyExpectedColumns = true;
    }

    @Override
    public void add(
            int partition,
            long offset,
            long timestampMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers)
            throws IOException {
        if (latestRows != null && value == null) {
            latestRows.markDeleted(partition, key);
            return;
        }
        if (!RecordTimestamps.isInRange(timestampMs)) {
            reject(partition, offset, timestampMs, key, value, headers, TIMESTAMP_OUT_OF_RANGE);
            return;
        }
        PayloadTranslator side = keys;
        try {
            PayloadTranslator.Payload keyPayload = key == null ? null : payload(keys, key, headers);
            side = values;
            PayloadTranslator.Payload valuePayload = value == null ? null : payload(values, value, headers);
            RowFile file = fileOf(table);
            file.begin(partition, offset, timestampMs, headers);
            if (valuePayload != null) {
                values.read(valuePayload, file);
            }
            side = keys;
            if (keyPayload != null) {
                keys.read(keyPayload, file);
            }
            file.endRow();
            if (latestRows != null) {
                latestRows.addRow(partition, key, finished.size(), file.rowCount() - 1);
            }
        } catch (SchemaMismatchException misfit) {
            if (rows != null) {
                rows.rollbackRow();
            }
            String reason = side.rejectionReason(framed(side, side == keys ? key : value, headers), misfit);
            reject(partition, offset, timestampMs, key, value, headers, reason);
        }
    }

    @Override
    public void addUnreadable(int partition, long offset, long timestampMs, String reason) throws IOException {
        reject(partition, offset, timestampMs, null, null, List.of(), reason);
    }

    private static Optional<FramedPayload> framed(
            PayloadTranslator side, @Nullable ByteBuffer payload, List<RecordHeader> headers) {
        return payload == null ? Optional.empty() : side.framed(payload, headers);
    }

    private void reject(
            int partition,
            long offset,
            long timestampMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers,
            String reason)
            throws IOException {
        if (latestRows != null) {
            latestRows.markDeleted(partition, key);
        }
        RejectionReasons.count(reasons, reason, 1);
        rejectedFile()
                .add(
                        partition,
                        offset,
                        timestampMs,
                        reason,
                        framed(keys, key, headers),
                        framed(values, value, headers),
                        key,
                        value);
    }

    private PayloadTranslator.Payload payload(PayloadTranslator side, ByteBuffer bytes, List<RecordHeader> headers)
            throws IOException, SchemaMismatchException {
        PayloadTranslator.Payload payload = side.payload(bytes, headers, table);
        if (hasOnlyExpectedColumns && rows == null && payload.format() instanceof PlainRows) {
            table = side.withoutExpectedColumns(table);
        }
        table = side.evolve(table, payload.format());
        return payload;
    }

    /** A file has a single schema, so new columns start a new file. */
    private RowFile fileOf(TableColumns columns) throws IOException {
        RowFile open = rows;
        if (open != null && !open.isFull() && open.accepts(columns)) {
            return open;
        }
        finishRows();
        RowFile next = new RowFile(columns, files.create());
        rows = next;
        return next;
    }

    private void finishRows() throws IOException {
        RowFile open = rows;
        if (open != null) {
            DataFile file = open.finish(latestRows == null ? ByteBuffer.allocate(0) : latestRows.takeBlock());
            rows = null;
            if (file.rowCount() > 0) {
                finished.add(file);
                finishedBytes += file.sizeBytes();
            }
        }
    }

    private RejectedFile rejectedFile() throws IOException {
        RejectedFile open = rejected;
        if (open == null) {
            open = new RejectedFile(rejectedFiles.create());
            rejected = open;
        }
        return open;
    }

    @Override
    public long sizeBytes() {
        return finishedBytes + (rows == null ? 0 : rows.sizeBytes()) + (rejected == null ? 0 : rejected.sizeBytes());
    }

    @Override
    public boolean isFull() {
        return latestRows != null && latestRows.isFull();
    }

    @Override
    public Optional<LatestRows> latestRows() {
        return Optional.ofNullable(latestRows);
    }

    @Override
    public Translated finish() throws IOException {
        finishRows();
        RejectedFile open = rejected;
        List<DataFile> misfits = open == null ? List.of() : List.of(open.finish());
        rejected = null;
        return new Translated(
                table, finished, misfits, reasons, SourceSchemas.union(keys.usedSchemas(), values.usedSchemas()));
    }

    @Override
    public void close() throws IOException {
        RowFile openRows = rows;
        RejectedFile openRejected = rejected;
        rows = null;
        rejected = null;
        try {
            if (openRows != null) {
                openRows.close();
            }
        } finally {
            if (openRejected != null) {
                openRejected.close();
            }
        }
    }
}
