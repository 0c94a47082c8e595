package io.millrace.testkit;

import io.millrace.cli.client.ProfileStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A program started by a test: its output is kept, and it never outlives the test run. Owned by one test thread. */
public final class ChildProcess implements AutoCloseable {
    /** JVM options that skip bytecode verification, which is a large part of loading a class. */
    static final List<String> NO_VERIFICATION =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");

    private static final Duration REAP_PATIENCE = Await.PATIENCE;

    private final String name;
    private final Process process;
    private final ProcessOutput stdout;
    private final ProcessOutput stderr;

    private ChildProcess(String name, Process process, Consumer<String> listener, Consumer<String> errorListener) {
        this.name = name;
        this.process = process;
        this.stdout = new ProcessOutput(name, process.getInputStream(), listener);
        this.stderr = new ProcessOutput(name, process.getErrorStream(), errorListener);
    }

    /** Starts {@code command}; {@code name} is what failures call it. */
    public static ChildProcess start(String name, List<String> command) throws IOException {
        return start(name, command, line -> {});
    }

    /** Starts {@code command}, of which {@code listener} is told each line of the standard output at once, on a thread for that. */
    public static ChildProcess start(String name, List<String> command, Consumer<String> listener) throws IOException {
        return start(name, builder(command), listener, line -> {});
    }

    /** Starts {@code command} in a directory and with more environment variables. */
    public static ChildProcess start(String name, List<String> command, Path directory, Map<String, String> environment)
            throws IOException {
        return start(name, command, directory, environment, line -> {});
    }

    /** The same, with a listener for the lines of both output streams. */
    static ChildProcess start(
            String name,
            List<String> command,
            Path directory,
            Map<String, String> environment,
            Consumer<String> listener)
            throws IOException {
        ProcessBuilder builder = builder(command).directory(directory.toFile());
        builder.environment().putAll(environment);
        return start(name, builder, listener, listener);
    }

    /** The developer's own profiles must not point a command at a real cluster. */
    private static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.matches("(?i)(https?|all|no)_proxy"));
        builder.environment().remove(ProfileStore.PROFILE_VARIABLE);
        builder.environment().put(ProfileStore.DIRECTORY_VARIABLE, "/nonexistent");
        return builder;
    }

    private static ChildProcess start(
            String name, ProcessBuilder builder, Consumer<String> listener, Consumer<String> errorListener)
            throws IOException {
        FastTier.checkMayRun(builder.command().get(0));
        return new ChildProcess(name, ExitCleanup.start(builder), listener, errorListener);
    }

    /** Runs a short command and returns whether its exit code was 0. */
    public static boolean succeeds(String... command) throws IOException, InterruptedException {
        try (ChildProcess program = start(String.join(" ", command), List.of(command))) {
            return program.awaitExit(Await.PATIENCE) == 0;
        }
    }

    /** Wraps a command that is already running on a thread of this JVM. */
    static ChildProcess of(String name, InProcessCommand command) {
        return new ChildProcess(name, command, line -> {}, line -> {});
    }

    /** The command line prefix of a Java program that runs on the JDK of the tests. */
    public static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** The command line of a short-lived Java program, with options that minimize the CPU time of its startup. */
    public static List<String> smallJvm(String heapOption, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(java(), heapOption, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(NO_VERIFICATION);
        command.addAll(List.of(arguments));
        return command;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns only the last lines of a long output. A test that needs all of them passes a listener to {@link #start}. */
    public String stdout() {
        return stdout.text();
    }

    public String stderr() {
        return stderr.text();
    }

    /** Writes to the standard input of the program and closes it. */
    public void feed(byte[] input) throws IOException {
        try (var stdin = process.getOutputStream()) {
            stdin.write(input);
        }
    }

    /** Writes to the standard input of the program, which stays open for more. */
    public void say(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** Waits for a line on standard output, and fails with everything the program said when it does not come. */
    public String awaitLine(Predicate<String> wanted, Duration patience) throws InterruptedException {
        return stdout.awaitLine(wanted, patience).orElseThrow(() -> new AssertionError("no such line\n" + story()));
    }

    /** Waits for the program to end by itself. */
    public int awaitExit(Duration patience) throws InterruptedException {
        if (!process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new AssertionError(name + " is still running after " + patience + "\n" + story());
        }
        stdout.awaitEnd(patience);
        stderr.awaitEnd(patience);
        return process.exitValue();
    }

    /** Asks the program to stop (SIGTERM) and returns its exit code. */
    public int terminate(Duration patience) throws InterruptedException {
        process.destroy();
        return awaitExit(patience);
    }

    /** Sends a signal by its name, such as STOP and CONT. */
    public void signal(String signal) throws IOException, InterruptedException {
        int exit = new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
                .start()
                .waitFor();
        if (exit != 0) {
            throw new AssertionError("cannot send " + signal + " to " + name);
        }
    }

    /** Sends SIGKILL and goes on at once, before the program is gone. */
    public void destroy() {
        process.destroyForcibly();
    }

    /** Ends the program without warning (SIGKILL). */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        awaitExit(REAP_PATIENCE);
    }

    /** All that the program said, for the message of a failed test. */
    public String story() {
        String state = process.isAlive() ? "running" : "exit code " + process.exitValue();
        String where = process instanceof InProcessCommand ? "in process" : "pid " + process.pid();
        return "== %s (%s, %s), standard output:%n%s%n== standard error:%n%s"
                .formatted(name, where, state, stdout(), stderr());
    }

    /** With the programs that it started, such as the nodes of a cluster for development. */
    static void destroyAll(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    @Override
    public void close() {
        destroyAll(process);
        try {
            kill();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while ending " + name, interrupted);
        }
    }
}
