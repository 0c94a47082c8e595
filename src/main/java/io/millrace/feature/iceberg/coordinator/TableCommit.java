package io.millrace.feature.iceberg.coordinator;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.feature.iceberg.coordinator.TableCommand.Append;
import io.millrace.feature.iceberg.coordinator.TableCommand.Content;
import io.millrace.feature.iceberg.coordinator.TableCommand.Replace;
import io.millrace.feature.iceberg.coordinator.TableHead.EndOffset;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.Deletes;
import io.millrace.feature.iceberg.table.metadata.OffsetRange;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Emits the events of one commit to a topic's tables. Confined to one decision. */
final class TableCommit {
    private final DecisionBuilder<TableEvent> decisionBuilder;
    private final TopicTable table;

    TableCommit(DecisionBuilder<TableEvent> decisionBuilder, TopicTable table) {
        this.decisionBuilder = decisionBuilder;
        this.table = table;
    }

    TopicTable table() {
        return table;
    }

    /** Appends records. Returns an error if the table already has some of them. */
    Optional<String> append(Append append) {
        TableHead head = table.head();
        TreeMap<Integer, EndOffset> ends = new TreeMap<>(head.endOffsets());
        long lost = 0;
        for (OffsetRange range : append.ranges()) {
            EndOffset end = ends.get(range.partition());
            if (end != null && range.fromInclusive() < end.offset()) {
                return Optional.of("Table " + head.name() + " already contains the records of partition "
                        + range.partition() + " before offset " + end.offset() + ", but this commit starts at offset "
                        + range.fromInclusive() + ".");
            }
            lost += end == null ? 0 : range.fromInclusive() - end.offset();
            int epoch = range.leaderEpoch() < 0 && end != null ? end.leaderEpoch() : range.leaderEpoch();
            ends.put(range.partition(), new EndOffset(range.toExclusive(), epoch));
        }
        Optional<String> outdated = checkConflict(append.baseSchemaId(), append.content());
        if (outdated.isPresent()) {
            return outdated;
        }
        write(append.content(), append.ranges(), Set.of(), Set.of(), append.timestampMs());
        decisionBuilder.emit(new TableEvent.TopicSet(
                table.topic(),
                head.withLostOffsets(lost, ends, decisionBuilder.nowMs())
                        .withEndOffsets(ends, decisionBuilder.nowMs())
                        .withSchemas(append.content().schemas())));
        return Optional.empty();
    }

    /** Skips records that are no longer readable. */
    void skip(Map<Integer, Long> starts) {
        TableHead head = table.head();
        TreeMap<Integer, EndOffset> ends = new TreeMap<>(head.endOffsets());
        long lost = 0;
        for (Map.Entry<Integer, Long> start : starts.entrySet()) {
            EndOffset end = ends.get(start.getKey());
            if (end == null) {
                ends.put(start.getKey(), new EndOffset(start.getValue(), -1));
            } else if (end.offset() < start.getValue()) {
                lost += start.getValue() - end.offset();
                ends.put(start.getKey(), new EndOffset(start.getValue(), end.leaderEpoch()));
            }
        }
        if (!ends.equals(head.endOffsets())) {
            decisionBuilder.emit(
                    new TableEvent.TopicSet(table.topic(), head.withLostOffsets(lost, ends, decisionBuilder.nowMs())));
        }
    }

    /** Changes the columns of an empty table. */
    void setExpectedColumns(TableCommand.SetExpectedColumns setExpectedColumns) {
        if (table.rows().snapshots().isEmpty()
                && setExpectedColumns.baseSchemaId() == table.rows().schemas().lastKey()) {
            schemaId(setExpectedColumns.columns());
            addSourceSchemas(setExpectedColumns.schemas());
        }
    }

    private void addSourceSchemas(Set<String> schemas) {
        TableHead head = table.head().withSchemas(schemas);
        if (!head.equals(table.head())) {
            decisionBuilder.emit(new TableEvent.TopicSet(table.topic(), head));
        }
    }

    /** Replaces files. Returns an error if one of them has already been removed. */
    Optional<String> replace(Replace replace) {
        if (!containsFiles(table.rows(), replace.rows()) || !containsFiles(table.rejected(), replace.rejected())) {
            return Optional.of(
                    "Table " + table.head().name() + " no longer contains all of the data files to be replaced.");
        }
        Optional<String> outdated = checkConflict(replace.baseSchemaId(), replace.content());
        if (outdated.isEmpty()) {
            write(replace.content(), replace.ranges(), replace.rows(), replace.rejected(), decisionBuilder.nowMs());
            addSourceSchemas(replace.content().schemas());
        }
        return outdated;
    }

    private static boolean containsFiles(TableVersion version, Set<String> names) {
        return version.currentFiles().stream()
                .map(file -> file.file().name())
                .collect(Collectors.toSet())
                .containsAll(names);
    }

    /**
     * Detects a concurrent commit. Column IDs must not be reused, and deletes must refer to the current row positions.
     */
    private Optional<String> checkConflict(int basis, Content content) {
        if (basis != table.rows().schemas().lastKey()) {
            return Optional.of("The schema of table " + table.head().name() + " was changed by a concurrent commit.");
        }
        Deletes deletes = content.deletes();
        return deletes == null || deletes.baseSequence() == table.rows().lastSequence()
                ? Optional.empty()
                : Optional.of(
                        "The data files of table " + table.head().name() + " were changed by a concurrent commit.");
    }

    private void write(
            Content content, List<OffsetRange> ranges, Set<String> oldRows, Set<String> oldRejected, long timestampMs) {
        // Only rows need columns.
        int schemaId = content.rows().isEmpty() ? table.rows().schemas().lastKey() : schemaId(content.columns());
        new SnapshotChange(table.topic(), table.rows(), schemaId, ranges)
                .remove(oldRows)
                .add(content.rows(), Map.of())
                .delete(content.deletes())
                .emit(decisionBuilder, timestampMs);
        new SnapshotChange(table.topic(), table.rejected(), TableVersion.FIRST_SCHEMA, ranges)
                .remove(oldRejected)
                .add(content.rejected(), content.reasons())
                .emit(decisionBuilder, timestampMs);
    }

    private int schemaId(TableColumns columns) {
        int last = table.rows().schemas().lastKey();
        if (columns.equals(table.rows().columns())) {
            return last;
        }
        decisionBuilder.emit(new TableEvent.ColumnsSet(table.rows().uuid(), last + 1, columns));
        return last + 1;
    }
}
