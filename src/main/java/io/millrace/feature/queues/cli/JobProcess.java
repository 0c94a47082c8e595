package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The command that runs one job. Its input and its output have their own threads, so a command that ignores the first or floods the
 * second blocks nothing. Confined to the thread that starts it.
 */
final class JobProcess {
    private static final Logger log = LoggerFactory.getLogger(JobProcess.class);
    private static final int MAX_REASON_BYTES = 2_000;
    private static final int MAX_LINE_BYTES = 8_192;

    /** A process that the command has left in the background can keep its output open. */
    private static final long OUTPUT_WAIT_MS = 1_000;

    private static final long TERMINATION_WAIT_MS = 3_000;

    private final Process process;
    private final Thread errorReader;

    /** The end of the error output. */
    private volatile byte[] errorTail = new byte[0];

    /** @param ownsOutput whether the command's standard output is the worker's, instead of going to its standard error */
    JobProcess(List<String> command, Map<String, String> environment, byte[] input, Console console, boolean ownsOutput)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectOutput(ownsOutput ? ProcessBuilder.Redirect.INHERIT : ProcessBuilder.Redirect.PIPE);
        builder.environment().putAll(environment);
        Process started = builder.start();
        process = started;
        start("job-input", () -> write(started.getOutputStream(), input));
        if (!ownsOutput) {
            start("job-output", () -> relay(started.getInputStream(), console, chunk -> {}));
        }
        errorReader = start("job-errors", () -> relay(started.getErrorStream(), console, this::keepTail));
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

    private void keepTail(byte[] chunk) {
        byte[] before = errorTail;
        byte[] all = ByteBuffer.allocate(before.length + chunk.length)
                .put(before)
                .put(chunk)
                .array();
        errorTail = Arrays.copyOfRange(all, Math.max(0, all.length - MAX_REASON_BYTES), all.length);
    }

    boolean awaitExit(long timeoutMs) throws InterruptedException {
        return process.waitFor(timeoutMs, TimeUnit.MILLISECONDS);
    }

    /** Returns why the job has failed, or empty if it is done. Call it after the exit. */
    Optional<String> error() throws InterruptedException {
        errorReader.join(OUTPUT_WAIT_MS);
        if (process.exitValue() == 0) {
            return Optional.empty();
        }
        String output = new String(errorTail, StandardCharsets.UTF_8).strip();
        return Optional.of(output.isEmpty() ? "The command exited with code " + process.exitValue() + "." : output);
    }

    /** Ends the command and the processes that it has started. */
    void terminate() throws InterruptedException {
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroy);
        awaitExit(TERMINATION_WAIT_MS);
        all.forEach(ProcessHandle::destroyForcibly);
    }
}
