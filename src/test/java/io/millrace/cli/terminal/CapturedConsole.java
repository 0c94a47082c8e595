package io.millrace.cli.terminal;

import io.millrace.cli.CommandRunner;
import io.millrace.common.SystemClock;
import io.millrace.server.CommandWiring;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A console in memory: fixed input, output to look at. */
public final class CapturedConsole {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Console console;

    /** A console whose input is that text. */
    public CapturedConsole(String input) {
        console = new Console(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false);
    }

    public Console console() {
        return console;
    }

    public String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    public String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    /** Runs commands on this console; none of them may start a node. */
    public CommandRunner runner() {
        return CommandWiring.runner(
                console(),
                request -> {
                    throw new AssertionError("nothing is started");
                },
                SystemClock.INSTANCE);
    }
}
