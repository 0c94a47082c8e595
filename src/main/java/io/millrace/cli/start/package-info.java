/**
 * The {@code start} and {@code dev-cluster} commands, which run brokers until they are stopped. May use cli.client,
 * cli.terminal, common and security.keys.
 */
@NullMarked
package io.millrace.cli.start;

import org.jspecify.annotations.NullMarked;
