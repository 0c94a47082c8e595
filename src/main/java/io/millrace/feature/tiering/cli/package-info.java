/** The commands for tiered storage: the restore from a bucket, and {@code topic storage}. */
@NullMarked
package io.millrace.feature.tiering.cli;

import org.jspecify.annotations.NullMarked;
