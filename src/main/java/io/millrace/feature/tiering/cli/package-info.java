/** The commands for tiered storage: {@code restore}, {@code topic storage} and {@code topic restore}. */
@NullMarked
package io.millrace.feature.tiering.cli;

import org.jspecify.annotations.NullMarked;
