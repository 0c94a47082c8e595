/**
 * Iceberg format version 2 metadata: table metadata as JSON, and manifest lists and manifests as Avro files. All of it
 * is generated deterministically and on demand from a {@link io.millrace.feature.iceberg.table.metadata.TableVersion}.
 * Pure. May use common and feature.iceberg.table.
 */
@NullMarked
package io.millrace.feature.iceberg.table.metadata;

import org.jspecify.annotations.NullMarked;
