package io.millrace.cli.restore;

import io.millrace.cli.terminal.Console;
import java.util.function.Function;

/**
 * A subcommand that a feature adds to {@code restore}. Immutable.
 *
 * @param factory creates the Picocli command
 */
public record RestoreSubcommand(String name, Function<Console, Object> factory) {}
