package io.millrace.feature.iceberg.coordinator;

import io.millrace.common.TopicId;
import io.millrace.feature.iceberg.table.metadata.TableVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * A point-in-time view of the two tables of a topic. Immutable.
 *
 * @param rows the main table, with the topic's records
 * @param rejected the table of records that do not match the schema, with the reasons
 */
public record TopicTable(TopicId topic, TableHead head, TableVersion rows, TableVersion rejected) {
    /** The name suffix of the table of rejected records. */
    public static final String REJECTED_SUFFIX = "_rejected";

    /** Returns the events that rebuild both tables, except for the head. */
    public List<TableEvent> contents() {
        List<TableEvent> events = new ArrayList<>();
        for (TableVersion version : List.of(rows, rejected)) {
            String uuid = version.uuid();
            version.schemas().forEach((id, columns) -> events.add(new TableEvent.ColumnsSet(uuid, id, columns)));
            version.snapshots()
                    .forEach(snapshot -> events.add(new TableEvent.SnapshotSet(uuid, snapshot.sequence(), snapshot)));
            version.files()
                    .forEach(file ->
                            events.add(new TableEvent.FileSet(uuid, file.file().name(), file)));
        }
        return events;
    }
}
