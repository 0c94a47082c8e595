/**
 * The {@code quota} commands. May use cli.client, cli.terminal, common and common.config.
 */
@NullMarked
package io.millrace.cli.quota;

import org.jspecify.annotations.NullMarked;
