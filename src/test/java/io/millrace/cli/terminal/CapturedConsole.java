package io.millrace.cli.terminal;

import io.millrace.cli.CommandRunner;
import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import io.millrace.server.CommandWiring;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A console in memory: fixed input, output to look at. */
public final class CapturedConsole {
    private final ByteArrayOutputStream out;
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Console console;

    /** A console whose input is that text. */
    public CapturedConsole(String input) {
        this(input, () -> {});
    }

    /** Creates a console that runs an action, once, when the first bytes of its output are written. */
    public CapturedConsole(String input, Runnable onOutput) {
        this(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), onOutput);
    }

    /** Returns a console that runs an action while a prompt waits, and then confirms. */
    public static CapturedConsole confirmingAfter(Runnable action) {
        return confirmingEachAfter(1, action);
    }

    /** Likewise, for several prompts. */
    public static CapturedConsole confirmingEachAfter(int prompts, Runnable action) {
        String answer = "yes\n";
        return new CapturedConsole(
                new ByteArrayInputStream(answer.repeat(prompts).getBytes(StandardCharsets.UTF_8)) {
                    @Override
                    public synchronized int read() {
                        byte[] one = new byte[1];
                        return read(one, 0, 1) < 0 ? -1 : one[0];
                    }

                    @Override
                    public synchronized int read(byte[] bytes, int offset, int length) {
                        if (pos < count && pos % answer.length() == 0) {
                            action.run();
                        }
                        return super.read(bytes, offset, Math.min(length, 1));
                    }

                    @Override
                    public synchronized int available() {
                        return 0; // Keeps a buffer from reading the next answer.
                    }
                },
                () -> {});
    }

    private CapturedConsole(InputStream in, Runnable onOutput) {
        out = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                if (size() == 0 && length > 0) {
                    onOutput.run();
                }
                super.write(bytes, offset, length);
            }
        };
        console = new Console(
                in,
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
        return runner(SystemClock.INSTANCE);
    }

    public CommandRunner runner(Clock clock) {
        return CommandWiring.runner(
                console(),
                request -> {
                    throw new AssertionError("nothing is started");
                },
                clock);
    }
}
