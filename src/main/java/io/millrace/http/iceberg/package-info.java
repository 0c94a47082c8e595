/**
 * Exposes topics as tables: the Apache Iceberg REST catalog, and an S3-compatible endpoint for the table files. May use
 * common, cluster, config, coordinator.table, http, http.access, http.cluster, schema, coordinator.schema,
 * security.access, service.schema, table, table.iceberg and tables.
 */
@NullMarked
package io.millrace.http.iceberg;

import org.jspecify.annotations.NullMarked;
