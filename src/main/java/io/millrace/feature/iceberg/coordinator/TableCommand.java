package io.millrace.feature.iceberg.coordinator;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.Command;
import io.millrace.feature.iceberg.table.DataFile;
import io.millrace.feature.iceberg.table.RejectionReasons;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.Deletes;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A request to the table coordinator. Implementations are immutable. */
public sealed interface TableCommand<R> extends Command<R> {
    /** Lists the topics that have tables in this shard. */
    record ListTables() implements TableCommand<List<TopicTable>> {}

    /** Looks up the tables of a topic by topic ID. */
    record FindTable(TopicId topic) implements TableCommand<Optional<TopicTable>> {}

    /**
     * Creates the empty tables of a topic. Does nothing if they exist.
     *
     * @param isUpsert whether the table keeps one row per key
     */
    record CreateTable(TopicId topic, String name, String rowsId, String rejectedId, boolean isUpsert)
            implements TableCommand<Outcome<TopicTable>> {}

    /**
     * Records the start offsets of partitions. Earlier records that are not in the table count as lost. A partition
     * that is new to the table starts at its given offset.
     *
     * @param startOffsets the first readable offset by partition; the end offsets if the topic was deleted
     */
    record SkipOffsets(TopicId topic, Map<Integer, Long> startOffsets) implements TableCommand<Outcome<TopicTable>> {
        public SkipOffsets {
            startOffsets = Map.copyOf(startOffsets);
        }
    }

    /**
     * Sets the expected columns of an empty table. Does nothing if the table has since received rows or other columns.
     *
     * @param baseSchemaId the table's schema ID when the command was prepared
     * @param schemas the registry schemas that the columns come from
     */
    record SetExpectedColumns(TopicId topic, int baseSchemaId, TableColumns columns, Set<String> schemas)
            implements TableCommand<Outcome<TopicTable>> {}

    /**
     * Appends the records of some offset ranges. Fails if the table already has some of them, or if its columns have
     * changed since the translation.
     *
     * @param baseSchemaId the table's schema ID when the translation began
     * @param timestampMs the snapshot's timestamp; raised if it is not after the previous one
     */
    record Append(TopicId topic, int baseSchemaId, List<OffsetRange> ranges, Content content, long timestampMs)
            implements TableCommand<Outcome<TopicTable>> {}

    /**
     * Replaces files with others that hold the same records. Fails if one of them has already been removed.
     *
     * @param rows the names of the files to replace in the main table
     * @param rejected the names of the files to replace in the table of rejected records
     */
    record Replace(
            TopicId topic,
            int baseSchemaId,
            Set<String> rows,
            Set<String> rejected,
            List<OffsetRange> ranges,
            Content content)
            implements TableCommand<Outcome<TopicTable>> {
        /**
         * Creates a command that replaces files of one of the two tables with merged files. The columns do not change.
         */
        public static Replace forMerge(
                TopicTable table,
                List<TableFile> files,
                List<DataFile> merged,
                boolean isRejected,
                @Nullable Deletes deletes) {
            Set<String> names = files.stream().map(file -> file.file().name()).collect(Collectors.toSet());
            Map<String, Long> reasons = RejectionReasons.sum(files.stream().map(TableFile::reasons));
            return new Replace(
                    table.topic(),
                    table.rows().schemas().lastKey(),
                    isRejected ? Set.of() : names,
                    isRejected ? names : Set.of(),
                    OffsetRange.spanning(files.stream().flatMap(file -> file.ranges().stream())),
                    new Content(
                            table.rows().columns(),
                            isRejected ? List.of() : merged,
                            isRejected ? merged : List.of(),
                            reasons,
                            Set.of(),
                            deletes));
        }
    }

    /**
     * Expires snapshots and removes data that is no longer needed.
     *
     * @param retentionMs the age at which rows are deleted, in whole files; -1 to keep them
     */
    record CleanUp(TopicId topic, SnapshotRetention snapshotRetention, long retentionMs)
            implements TableCommand<Outcome<TopicTable>> {}

    /** Drops the tables of a topic. */
    record Drop(TopicId topic) implements TableCommand<Outcome<TopicTable>> {}

    /**
     * Takes over the tables of a topic that was restored under another name. If this shard has them already, they only get that name.
     *
     * @param head with the new name
     * @param contents see {@link TopicTable#contents}
     */
    record Adopt(TopicId topic, TableHead head, List<TableEvent> contents)
            implements TableCommand<Outcome<TopicTable>> {
        public Adopt {
            contents = List.copyOf(contents);
        }

        /** Returns the error of a table that is waiting for this command. */
        public static String describePending(String oldName, String newName) {
            return "Table " + oldName + " is being renamed to " + newName
                    + ", as its topic was restored under that name."
                    + " Retry shortly. If that persists, the broker log has the reason.";
        }
    }

    /** Forgets the tables of a topic after their adoption, if they still have the old name in this shard. Returns whether they had. */
    record Release(TopicId topic, String oldName) implements TableCommand<Boolean> {}

    /**
     * The output of a translation.
     *
     * @param reasons the number of rejected records by reason
     * @param schemas the registry schemas that the records were read with
     * @param deletes the deletes of a table with one row per key; otherwise null
     */
    record Content(
            TableColumns columns,
            List<DataFile> rows,
            List<DataFile> rejected,
            Map<String, Long> reasons,
            Set<String> schemas,
            @Nullable Deletes deletes) {
        public Content {
            rows = List.copyOf(rows);
            rejected = List.copyOf(rejected);
            reasons = Map.copyOf(reasons);
            schemas = Set.copyOf(schemas);
        }
    }
}
