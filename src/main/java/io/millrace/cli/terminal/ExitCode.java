package io.millrace.cli.terminal;

/** Exit codes of every command. */
public final class ExitCode {
    public static final int OK = 0;
    /** The command was valid but did not succeed. */
    public static final int FAILED = 1;
    /** Invalid command, option or value; nothing was done. */
    public static final int USAGE = 2;

    private ExitCode() {}
}
