/**
 * The catalog of topics as tables: what readers of Apache Iceberg ask first, and the files that they are sent to, served as an S3 store would. May use
 * common, cluster, config, coordinator.table, http, http.access, http.cluster, schema, coordinator.schema, security.access, service.schema, table, table.iceberg and
 * tables.
 */
@NullMarked
package io.millrace.http.iceberg;

import org.jspecify.annotations.NullMarked;
