package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Console;
import io.millrace.common.SystemClock;
import io.millrace.feature.queues.cli.process.ExitStatus;
import io.millrace.feature.queues.cli.process.ProcessTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The command that runs one job. Its input and its output have their own threads, so a command that ignores the first or floods the
 * second blocks nothing. Confined to the thread that starts it.
 */
final class JobProcess {
    private static final Logger log = LoggerFactory.getLogger(JobProcess.class);
    private static final int MAX_LINE_BYTES = 8_192;

    /** A read of a whole pipe does not end inside a line that the command has written at once. */
    private static final int PIPE_BYTES = 64 << 10;

    /** A process that the command has left in the background can keep its output open. */
    private static final long OUTPUT_WAIT_MS = 1_000;

    private final ProcessTree processes;
    private final ErrorExcerpt errors = new ErrorExcerpt();
    private final Thread outputReader;
    private final Thread errorReader;
    private volatile boolean isWritingOutput;
    private volatile boolean hasLostOutput;

    /** @param ownsOutput whether the command's standard output goes to the worker's, instead of to its standard error */
    JobProcess(ProcessTree processes, byte[] input, Console console, boolean ownsOutput) {
        this.processes = processes;
        start("job-input", () -> write(processes.input(), input));
        Runnable output = ownsOutput
                ? () -> copy(processes.output(), console)
                : () -> relay(processes.output(), console, chunk -> {});
        outputReader = start("job-output", output);
        errorReader = start("job-errors", () -> relay(processes.errors(), console, errors::add));
    }

    private static Thread start(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void write(OutputStream stdin, byte[] input) {
        try (stdin) {
            stdin.write(input);
        } catch (IOException closed) {
            log.debug("The command did not read all of its input. Its exit code decides", closed);
        }
    }

    /** The command does not inherit the worker's output, because it would fail once the terminal or the pipeline's reader has gone. */
    private void copy(InputStream output, Console console) {
        byte[] buffer = new byte[PIPE_BYTES];
        try (output) {
            for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                isWritingOutput = true;
                console.records().write(buffer, 0, count);
                console.flush();
                hasLostOutput = console.records().checkError();
                isWritingOutput = false;
            }
        } catch (IOException closed) {
            log.debug("The output of the command was closed", closed);
        }
    }

    /** Prints whole lines, so that the output of concurrent jobs stays readable. */
    private static void relay(InputStream output, Console console, Consumer<byte[]> listener) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] buffer = new byte[MAX_LINE_BYTES];
        try (output) {
            for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
                listener.accept(Arrays.copyOf(buffer, count));
                for (int index = 0; index < count; index++) {
                    if (buffer[index] != '\n') {
                        line.write(buffer[index]);
                    }
                    if (buffer[index] == '\n' || line.size() == MAX_LINE_BYTES) {
                        console.printErr(line.toString(StandardCharsets.UTF_8));
                        line.reset();
                    }
                }
            }
        } catch (IOException closed) {
            log.debug("The output of the command was closed", closed);
        }
        if (line.size() > 0) {
            console.printErr(line.toString(StandardCharsets.UTF_8));
        }
    }

    /** Returns empty if the command is still running after this time. */
    Optional<ExitStatus> awaitExit(long timeoutMs) throws InterruptedException {
        try {
            return Optional.of(processes.exit().get(timeoutMs, TimeUnit.MILLISECONDS));
        } catch (TimeoutException running) {
            return Optional.empty();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("waiting for a process does not fail", impossible);
        }
    }

    /** Waits for the rest of the output, and returns an excerpt of the error output. Call it after the exit. */
    String drain() throws InterruptedException {
        long deadlineMs = SystemClock.INSTANCE.monotonicMs() + OUTPUT_WAIT_MS;
        for (Thread reader : List.of(outputReader, errorReader)) {
            reader.join(Math.max(1, deadlineMs - SystemClock.INSTANCE.monotonicMs()));
        }
        return errors.text();
    }

    /** Waits up to this time for the output to end. Returns whether it is held up by a slow reader of the worker's output. */
    boolean isOutputDelayed(long timeoutMs) throws InterruptedException {
        boolean wasWriting = isWritingOutput;
        return !outputReader.join(Duration.ofMillis(timeoutMs)) && (wasWriting || isWritingOutput);
    }

    boolean hasLostOutput() {
        return hasLostOutput;
    }
}
