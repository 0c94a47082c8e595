package io.millrace.cli.terminal;

import java.util.List;

/**
 * Thrown when a command fails for a reason that the user can act on. The message is displayed as is, and says what
 * happened, where, and what to do. Immutable.
 */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final String[] lines;

    private CommandFailure(int exitCode, String... lines) {
        super(String.join("\n", lines));
        this.exitCode = exitCode;
        this.lines = lines;
    }

    /** Creates a failure for a valid command that did not succeed (exit code 1). */
    public static CommandFailure failed(String sentence) {
        return new CommandFailure(ExitCode.FAILED, sentence);
    }

    /** Like {@link #failed(String)}, with a cause for {@code --debug} to show. */
    public static CommandFailure failed(String sentence, Throwable cause) {
        CommandFailure failure = failed(sentence);
        failure.initCause(cause);
        return failure;
    }

    /** Fails a command that has printed a result without the parts of these brokers. */
    public static void requireAllResponded(List<Integer> unresponsiveBrokers) {
        if (!unresponsiveBrokers.isEmpty()) {
            throw failed("The result may be incomplete: no response from "
                    + DisplayFormat.names(unresponsiveBrokers.stream()
                            .map(id -> "broker " + id)
                            .toList()) + ". See 'millrace cluster status'.");
        }
    }

    /** Creates a usage error (exit code 2). */
    public static CommandFailure usage(String sentence) {
        return new CommandFailure(ExitCode.USAGE, sentence);
    }

    /** Creates a usage error with one message per mistake. */
    public static CommandFailure usage(List<String> sentences) {
        return new CommandFailure(ExitCode.USAGE, sentences.toArray(String[]::new));
    }

    /** Like {@link #usage(String)}, with a cause for {@code --debug} to show. */
    public static CommandFailure usage(String sentence, Throwable cause) {
        CommandFailure failure = usage(sentence);
        failure.initCause(cause);
        return failure;
    }

    /** Returns the lines to print. */
    public List<String> lines() {
        return List.of(lines);
    }

    public int exitCode() {
        return exitCode;
    }

    public String message() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
