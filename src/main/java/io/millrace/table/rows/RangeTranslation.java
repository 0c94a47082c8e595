package io.millrace.table.rows;

import io.millrace.record.RecordHeader;
import io.millrace.table.DataFile;
import io.millrace.table.TableColumns;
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
 * The records of one range of a topic on their way into the files of one commit. Each partition comes whole, one behind the other, its
 * records in the order of their offsets; control records and aborted ones are left out by the caller. Memory does not grow with the
 * range. Confined to its user, who closes it on every path.
 */
public interface RangeTranslation extends AutoCloseable {

    /** Call before the first record if the table never had a row. Its columns are then only a guess, which the first record may overturn. */
    void beginEmptyTable();

    /**
     * Adds a record. One that does not fit the table goes to the rejected ones.
     *
     * @param key valid during the call, like the value and the headers
     * @throws IOException a file cannot be written, or the registry does not answer: the translation is to be closed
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

    /** Bytes of the files so far, roughly: for whoever ends a commit by its size. */
    long sizeBytes();

    /** Whether the commit is to end because of what has to be kept in memory for it. */
    boolean isFull();

    /** Which row each key has last; empty for tables with all records. Complete once the translation is finished. */
    Optional<LatestRows> latest();

    /** Completes the files. */
    Translated finish() throws IOException;

    /** Gives up what was not finished; files that were begun are left behind without an owner. */
    @Override
    void close() throws IOException;

    /**
     * What came of a range. Immutable.
     *
     * @param columns those of the table from this commit on: the ones it had, and more where records brought new fields
     * @param files with the rows: one, and one more for each time that a schema brought new columns or the file had too many; none without rows
     * @param rejected with the records that did not fit, as {@link TableColumns#REJECTED} describes them; mostly none
     * @param reasons why records did not fit, with how many of them: the first {@value RejectionReasons#MAX} reasons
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

        /** The same for a table that has more columns. */
        public Translated with(TableColumns more) {
            return new Translated(more, files, rejected, reasons, schemas);
        }
    }
}
