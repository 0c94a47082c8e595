/**
 * Code shared by commands that connect to a broker: options, topic queries and start positions. May use cli.terminal,
 * common, common.config and security.keys.
 */
@NullMarked
package io.millrace.cli.client;

import org.jspecify.annotations.NullMarked;
