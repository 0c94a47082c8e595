/** Exposes topics as tables: the Apache Iceberg REST catalog, and an S3-compatible endpoint for the table files. */
@NullMarked
package io.millrace.feature.iceberg.http;

import org.jspecify.annotations.NullMarked;
