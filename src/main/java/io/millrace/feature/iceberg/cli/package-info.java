/**
 * The {@code table} commands. May use cli.client, cli.terminal and common.
 */
@NullMarked
package io.millrace.feature.iceberg.cli;

import org.jspecify.annotations.NullMarked;
