package io.millrace.cli.group;

import io.millrace.cli.terminal.Console;
import java.util.function.Function;

/**
 * A subcommand that a feature adds to {@code group}. Immutable.
 *
 * @param factory creates the Picocli command
 */
public record GroupSubcommand(String name, Function<Console, Object> factory) {}
