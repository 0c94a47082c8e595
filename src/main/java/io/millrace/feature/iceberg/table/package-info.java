/**
 * The model of topics as Apache Iceberg tables: columns with their types and IDs, and the manifest metadata of data
 * files. Pure. May use common.
 */
@NullMarked
package io.millrace.feature.iceberg.table;

import org.jspecify.annotations.NullMarked;
