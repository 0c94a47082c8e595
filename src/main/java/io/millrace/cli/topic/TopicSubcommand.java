package io.millrace.cli.topic;

import io.millrace.cli.terminal.Console;
import java.util.function.Function;

/**
 * A subcommand that a feature adds to {@code topic}. Immutable.
 *
 * @param factory creates the Picocli command
 */
public record TopicSubcommand(String name, Function<Console, Object> factory) {}
