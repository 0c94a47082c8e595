/** The {@code cluster}, {@code broker} and {@code partition} commands. */
@NullMarked
package io.millrace.cli.cluster;

import org.jspecify.annotations.NullMarked;
