/**
 * The {@code topic} commands. May use cli.client, cli.terminal, common and common.config.
 */
@NullMarked
package io.millrace.cli.topic;

import org.jspecify.annotations.NullMarked;
