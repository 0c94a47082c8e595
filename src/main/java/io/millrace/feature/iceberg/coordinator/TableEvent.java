package io.millrace.feature.iceberg.coordinator;

import io.millrace.common.TopicId;
import io.millrace.feature.iceberg.table.TableColumns;
import io.millrace.feature.iceberg.table.metadata.TableFile;
import io.millrace.feature.iceberg.table.metadata.TableSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * A change to table metadata. Each event holds the full new state of one entity, so the log can be compacted. The
 * events of one commit are appended as one batch. Tables are identified by UUID. Implementations are immutable.
 */
public sealed interface TableEvent {
    /**
     * Sets or deletes the table head of a topic.
     *
     * @param head null once its tables are dropped
     */
    record TopicSet(TopicId topic, @Nullable TableHead head) implements TableEvent {}

    /**
     * Sets or deletes one schema of a table.
     *
     * @param columns null once no snapshot or file uses them
     */
    record ColumnsSet(String table, int schemaId, @Nullable TableColumns columns) implements TableEvent {}

    /**
     * Sets or deletes a snapshot of a table.
     *
     * @param snapshot null once it is no longer readable
     */
    record SnapshotSet(
            String table, long sequence, @Nullable TableSnapshot snapshot) implements TableEvent {}

    /**
     * Sets or deletes a data file of a table.
     *
     * @param file null once no snapshot contains it, at which point the file itself can be deleted
     */
    record FileSet(String table, String name, @Nullable TableFile file) implements TableEvent {}
}
