/**
 * Exposes topics as tables: the Apache Iceberg REST catalog, and an S3-compatible endpoint for the table files. May use
 * common, metadata, common.config, feature.iceberg.coordinator, http, http.access, http.cluster, feature.schemas.type, feature.schemas.coordinator,
 * security.access, feature.schemas.service, feature.iceberg.table, feature.iceberg.table.metadata and feature.iceberg.runtime.
 */
@NullMarked
package io.millrace.feature.iceberg.http;

import org.jspecify.annotations.NullMarked;
