package io.millrace.cli.terminal;

import io.millrace.common.text.OneLine;
import io.millrace.common.text.TextFile;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The standard streams of a command. Results go to one stream and diagnostics to the other, so a pipe carries only
 * results. All text is escaped to a single line without terminal control codes. Thread-safe; the streams are owned by the
 * caller.
 */
public final class Console {
    private static final int BUFFER_BYTES = 64 << 10;

    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;
    private final PrintStream records;
    private final Optional<ResultStream> results;
    private volatile Optional<Diversion> diversion = Optional.empty();

    /** @param read whether the results go to a terminal */
    public Console(InputStream in, PrintStream out, PrintStream err, boolean read) {
        this(in, out, err, read, Optional.empty());
    }

    /** @param results receives the results through a buffer */
    Console(InputStream in, ResultStream results, PrintStream err, boolean read) {
        this(
                in,
                new PrintStream(new BufferedOutputStream(results, BUFFER_BYTES), false, StandardCharsets.UTF_8),
                err,
                read,
                Optional.of(results));
    }

    private Console(InputStream in, PrintStream out, PrintStream err, boolean read, Optional<ResultStream> results) {
        this.results = results;
        this.in = in;
        this.out = out;
        this.err = err;
        this.records = read ? new PrintStream(new TerminalBytes(out), false, StandardCharsets.UTF_8) : out;
    }

    /**
     * Returns the standard streams of this process, in UTF-8. Results are buffered, so commands must flush interactive
     * output.
     */
    public static Console system() {
        return new Console(
                new FileInputStream(FileDescriptor.in),
                new ResultStream(new FileOutputStream(FileDescriptor.out)),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                isInteractive());
    }

    /** Java detects a terminal only if standard input is one too. */
    private static boolean isInteractive() {
        try {
            String target = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException otherSystem) {
            return isTerminal();
        }
    }

    /** Returns whether this process is attached to a terminal; false for a file, a pipe or a service. */
    @SuppressWarnings("SystemConsoleNull") // The java.base console is null without a terminal on every JDK.
    public static boolean isTerminal() {
        System.setProperty("jdk.console", "java.base");
        return System.console() != null;
    }

    /** Returns the first line of standard input, or empty if that line is. */
    public Optional<String> readPassword() throws IOException {
        try {
            return TextFile.firstLine(in).filter(line -> !line.isEmpty());
        } catch (CharacterCodingException notUtf8) {
            throw CommandFailure.usage("The password on standard input is not valid UTF-8. Pass it as UTF-8.", notUtf8);
        }
    }

    /** Prompts for a password without echo. Returns empty without a terminal or if nothing is entered. */
    public static Optional<String> promptPassword(String question) {
        return Optional.ofNullable(isTerminal() ? System.console() : null)
                .map(terminal -> terminal.readPassword("%s", question))
                .filter(password -> password.length > 0)
                .map(String::new);
    }

    public InputStream in() {
        return in;
    }

    /** Prints one result line. */
    public void println(String println) {
        Optional<Diversion> diverted = diversion;
        diverted.ifPresent(active -> active.lines.add(println));
        (diverted.isPresent() ? err : out).println(OneLine.of(println));
    }

    /** Prints one result line and flushes. */
    public void printlnAndFlush(String println) {
        println(println);
        out.flush();
    }

    /** Prints a value as one line of JSON. The components of a record get snake_case names. */
    public void printJson(Object value) {
        out.println(JsonLine.of(value));
    }

    /** Keeps the result lines, and prints them as diagnostics, until it is closed. */
    final class Diversion implements AutoCloseable {
        private final Queue<String> lines = new ConcurrentLinkedQueue<>();

        List<String> lines() {
            return List.copyOf(lines);
        }

        @Override
        public void close() {
            diversion = Optional.empty();
        }
    }

    /** Starts a diversion, which has no effect unless it is {@code enabled}. */
    Diversion divertResults(boolean enabled) {
        Diversion started = new Diversion();
        diversion = enabled ? Optional.of(started) : Optional.empty();
        return started;
    }

    /** Returns a console that prints results as diagnostics. */
    Console diagnosticsOnly() {
        return new Console(in, err, err, true);
    }

    /** Prints one diagnostic line. */
    public void printErr(String println) {
        err.println(OneLine.of(println));
    }

    /** Erases the last diagnostic lines from a terminal so that they can be redrawn. */
    public void eraseLines(int lines) {
        err.print("\u001b[" + lines + "A\u001b[J");
    }

    /** Prints a prompt without a newline. */
    void prompt(String question) {
        err.print(OneLine.of(question));
        err.flush();
    }

    /** Prints a stack trace. */
    public void printStackTrace(Throwable thrown) {
        StringWriter trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        trace.toString()
                .lines()
                .map(line -> line.startsWith("\t") ? "\t" + OneLine.of(line.substring(1)) : OneLine.of(line))
                .forEach(err::println);
    }

    /**
     * Returns the stream for records and file contents. A pipe or file gets the raw bytes. On a terminal, control codes
     * are escaped but line breaks are kept.
     */
    public PrintStream records() {
        return records;
    }

    /** Returns the writer for command help, which may be colored. */
    public PrintWriter helpWriter() {
        return new PrintWriter(out, true, StandardCharsets.UTF_8);
    }

    /** Returns the writer for usage errors. */
    public PrintWriter usageErrorWriter() {
        return new PrintWriter(err, true, StandardCharsets.UTF_8);
    }

    /** Returns why results could not be written to a file, such as on a full disk. */
    public Optional<IOException> writeFailure() {
        return results.flatMap(ResultStream::fileFailure);
    }

    public void flush() {
        records.flush();
        out.flush();
    }
}
