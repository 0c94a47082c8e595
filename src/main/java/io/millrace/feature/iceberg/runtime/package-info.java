/**
 * The broker-side runtime of Iceberg tables. Reads the log, translates it into data files and commits them. Stores this
 * broker's files and serves them to other brokers. The table coordinator owns the table state. May use metadata,
 * metadata.runtime, common, common.text, common.config, coordinator.runtime, feature.iceberg.coordinator, common.metrics, partition,
 * partition.waiting, cluster.rpc, log.record, feature.schemas.type, metadata.service, feature.schemas.service, log, feature.iceberg.table, feature.iceberg.table.metadata,
 * feature.iceberg.table.latest, feature.iceberg.table.merge and feature.iceberg.table.rows.
 */
@NullMarked
package io.millrace.feature.iceberg.runtime;

import org.jspecify.annotations.NullMarked;
