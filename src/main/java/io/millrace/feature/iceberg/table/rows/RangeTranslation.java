package io.millrace.feature.iceberg.table.rows;

import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.log.record.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts a range of a topic's records into the data files of one commit. The caller adds one partition at a time, in
 * offset order, and omits control records and aborted records. Memory use does not grow with the range. Not
 * thread-safe; the caller must always close it.
 */
public interface RangeTranslation extends AutoCloseable {

    /**
     * Call before the first record if the table never had a row. Its schema is then only a guess, which the first
     * record may replace.
     */
    void beginEmptyTable();

    /**
     * Adds a record. A record that cannot be converted goes to the table of rejected records.
     *
     * @param key valid only during the call, like the value and the headers
     * @throws IOException if a file cannot be written or the schema registry is unavailable; the translation must then
     *     be closed
     */
    void add(
            int partition,
            long offset,
            long timestampMs,
            @Nullable ByteBuffer key,
            @Nullable ByteBuffer value,
            List<RecordHeader> headers)
            throws IOException;

    /** Records in the table of rejected records that the records from this offset on cannot be read, instead of dropping them silently. */
    void addUnreadable(int partition, long offset, long timestampMs, String reason) throws IOException;

    /** Returns the approximate size of the files so far, so that the caller can limit the size of a commit. */
    long sizeBytes();

    /** Returns whether the commit must end because it has reached its memory limit. */
    boolean isFull();

    /** Returns the last row of each key, or empty for append-only tables. Complete once the translation is finished. */
    Optional<LatestRows> latestRows();

    /** Completes the files. */
    Translated finish() throws IOException;

    /** Aborts unfinished work. Partially written files are left as orphans. */
    @Override
    void close() throws IOException;

    /**
     * The result of a translation. Immutable.
     *
     * @param columns the table's schema as of this commit, including the columns added for new fields
     * @param files the data files; a new one starts whenever columns are added or a file is full; empty if there are no
     *     rows
     * @param rejected the files of rejected records, with the schema {@link TableColumns#REJECTED}; usually empty
     * @param reasons the record counts of the first {@value RejectionReasons#MAX} rejection reasons
     * @param schemas the registry schemas that were used; see {@link SourceSchemas}
     */
    record Translated(
            TableColumns columns,
            List<DataFile> files,
            List<DataFile> rejected,
            Map<String, Long> reasons,
            Set<String> schemas) {
        public Translated {
            files = List.copyOf(files);
            rejected = List.copyOf(rejected);
            schemas = Set.copyOf(schemas);
            reasons = Collections.unmodifiableMap(new LinkedHashMap<>(reasons));
        }

        /** Returns this result with a schema that has more columns. */
        public Translated withColumns(TableColumns more) {
            return new Translated(more, files, rejected, reasons, schemas);
        }
    }
}
