/** The {@code schema} commands, which use the broker's HTTP API. May use cli.client, cli.terminal and common. */
@NullMarked
package io.millrace.feature.schemas.cli;

import org.jspecify.annotations.NullMarked;
