package io.millrace.coordinator.table;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.coordinator.Command;
import io.millrace.table.DataFile;
import io.millrace.table.RejectionReasons;
import io.millrace.table.TableColumns;
import io.millrace.table.iceberg.Deletes;
import io.millrace.table.iceberg.OffsetRange;
import io.millrace.table.iceberg.TableFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What can be asked of the tables' coordinator. Implementations are immutable. */
public sealed interface TableCommand<R> extends Command<R> {
    /** All topics that have tables here. */
    record ListTables() implements TableCommand<List<TopicTable>> {}

    /** A topic by its id. */
    record FindTable(TopicId topic) implements TableCommand<Optional<TopicTable>> {}

    /**
     * Makes the tables of a topic, without rows; nothing where they are there.
     *
     * @param isLatest whether there is to be one row for each key
     */
    record Begin(TopicId topic, String name, String rowsId, String rejectedId, boolean isLatest)
            implements TableCommand<Outcome<TopicTable>> {}

    /**
     * Takes note where partitions begin. What the table lacks before that is lost; a partition of which it has nothing yet begins there for it.
     *
     * @param starts first offsets that can still be read, by partition; where a partition has ended for those of a deleted topic
     */
    record Skip(TopicId topic, Map<Integer, Long> starts) implements TableCommand<Outcome<TopicTable>> {
        public Skip {
            starts = Map.copyOf(starts);
        }
    }

    /**
     * Gives a table without rows the columns that it will probably have; nothing where it has got rows or other columns meanwhile.
     *
     * @param basis id of the schema that the table had
     * @param schemas the registry schemas that the columns come from
     */
    record Expect(TopicId topic, int basis, TableColumns columns, Set<String> schemas)
            implements TableCommand<Outcome<TopicTable>> {}

    /**
     * Adds the records of some ranges. Refused where the table has some of them, or other columns than those that were translated for.
     *
     * @param basis id of the schema that the table had when the translation began
     * @param timestampMs for the snapshot; raised if it is not after that of the previous one
     */
    record Append(TopicId topic, int basis, List<OffsetRange> ranges, Content content, long timestampMs)
            implements TableCommand<Outcome<TopicTable>> {}

    /**
     * Puts other files in place of some that hold the same records. Refused where one of these is gone.
     *
     * @param rows names of files of the table
     * @param rejected names of files of the table with what did not fit
     */
    record Replace(
            TopicId topic, int basis, Set<String> rows, Set<String> rejected, List<OffsetRange> ranges, Content content)
            implements TableCommand<Outcome<TopicTable>> {
        /** Replaces files of one of the two tables by others with the same rows. The columns stay as they are. */
        public static Replace merging(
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
     * Forgets what nobody needs any more.
     *
     * @param retentionMs rows go that are older, by whole files; -1 keeps them
     */
    record Tidy(TopicId topic, Upkeep upkeep, long retentionMs) implements TableCommand<Outcome<TopicTable>> {}

    /** Forgets the tables of a topic. */
    record Drop(TopicId topic) implements TableCommand<Outcome<TopicTable>> {}

    /**
     * What came of a translation.
     *
     * @param reasons why records did not fit, each with their number
     * @param schemas the registry schemas that the records were read with
     * @param deletes for tables with one row a key; null for all others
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
