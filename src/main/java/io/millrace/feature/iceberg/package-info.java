/** Topics as Apache Iceberg tables: their coordinator, data files, REST catalog and commands. */
@NullMarked
package io.millrace.feature.iceberg;

import org.jspecify.annotations.NullMarked;
