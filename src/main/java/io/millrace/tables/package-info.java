/**
 * Topics as tables, on one node: reads the log, has it translated into data files, and commits them; keeps the files of this node and serves them to
 * the others. What a table is, its coordinator says. May use cluster, cluster.runtime, common, common.text, config, coordinator.runtime, coordinator.table, metrics,
 * partition, partition.waiting, peer, record, schema, service.metadata, service.schema, storage, table, table.iceberg, table.latest, table.merge
 * and table.rows.
 */
@NullMarked
package io.millrace.tables;

import org.jspecify.annotations.NullMarked;
