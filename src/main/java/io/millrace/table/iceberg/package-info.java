/**
 * Iceberg format version 2 metadata: table metadata as JSON, and manifest lists and manifests as Avro files. All of it
 * is generated deterministically and on demand from a {@link io.millrace.table.iceberg.TableVersion}. Pure. May use
 * table and common.
 */
@NullMarked
package io.millrace.table.iceberg;

import org.jspecify.annotations.NullMarked;
