/**
 * The broker-side runtime of Iceberg tables. Reads the log, translates it into data files and commits them. Stores this
 * broker's files and serves them to other brokers. The table coordinator owns the table state. May use cluster,
 * cluster.runtime, common, common.text, config, coordinator.runtime, coordinator.table, metrics, partition,
 * partition.waiting, peer, record, schema, service.metadata, service.schema, storage, table, table.iceberg,
 * table.latest, table.merge and table.rows.
 */
@NullMarked
package io.millrace.tables;

import org.jspecify.annotations.NullMarked;
