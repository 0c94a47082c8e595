/**
 * The {@code cluster}, {@code broker} and {@code partition} commands. May use cli.client, cli.terminal, metadata.controller, metadata.log,
 * metadata.quorum, common and security.keys.
 */
@NullMarked
package io.millrace.cli.cluster;

import org.jspecify.annotations.NullMarked;
