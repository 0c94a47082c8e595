/**
 * Iceberg format version 2 metadata: table metadata as JSON, and manifest lists and manifests as Avro files. All of it
 * is generated deterministically and on demand from a {@link io.millrace.feature.iceberg.table.metadata.TableVersion}. Pure. May use
 * feature.iceberg.table and common.
 */
@NullMarked
package io.millrace.feature.iceberg.table.metadata;

import org.jspecify.annotations.NullMarked;
