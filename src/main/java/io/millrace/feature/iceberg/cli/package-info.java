/** The {@code table} commands. */
@NullMarked
package io.millrace.feature.iceberg.cli;

import org.jspecify.annotations.NullMarked;
