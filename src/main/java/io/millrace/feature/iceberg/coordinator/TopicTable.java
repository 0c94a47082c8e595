package io.millrace.feature.iceberg.coordinator;

import io.millrace.common.TopicId;
import io.millrace.feature.iceberg.table.metadata.TableVersion;

/**
 * A point-in-time view of the two tables of a topic. Immutable.
 *
 * @param rows the main table, with the topic's records
 * @param rejected the table of records that do not match the schema, with the reasons
 */
public record TopicTable(TopicId topic, TableHead head, TableVersion rows, TableVersion rejected) {
    /** The name suffix of the table of rejected records. */
    public static final String REJECTED_SUFFIX = "_rejected";
}
