package io.millrace.cli.start;

import io.millrace.cli.terminal.BuildVersion;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.Clock;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs a node until the process is told to end, and starts it again in between when it asks for that.
 *
 * <p>Thread-safe: {@link #run} waits on the thread of the command, {@link #end} comes from the JVM's shutdown. Whoever has the
 * lock stops the node, and the other finds none.
 */
final class NodeKeeper {
    private final Console console;
    private final Supplier<RunningNode> starter;
    private final Clock clock;
    private Optional<RunningNode> running = Optional.empty();

    NodeKeeper(Console console, Supplier<RunningNode> starter, Clock clock) {
        this.console = console;
        this.starter = starter;
        this.clock = clock;
    }

    /**
     * Starts the node and says so; returns only when the node had to start again and could not be stopped for it.
     *
     * @param beganMs when the start began, in ms since the epoch
     * @return the exit code of the process
     */
    int run(long beganMs) throws InterruptedException {
        long sinceMs = beganMs;
        while (true) {
            RunningNode node = starter.get();
            hold(node);
            console.say(readyLine(node, clock.nowMs() - sinceMs));
            tellLogin(node, console);
            String why = awaitRestartWanted(node);
            console.note("Millrace is restarting automatically: " + why + ".");
            sinceMs = clock.nowMs();
            if (end().orElse(ExitCode.OK) != ExitCode.OK) {
                return ExitCode.FAILED;
            }
        }
    }

    private synchronized void hold(RunningNode node) {
        running = Optional.of(node);
    }

    /** Stops the node cleanly; the exit code for that, or empty when none is running. */
    synchronized Optional<Integer> end() {
        Optional<Integer> exitCode = running.map(new CleanStop(console)::run);
        running = Optional.empty();
        return exitCode;
    }

    private static String awaitRestartWanted(RunningNode node) throws InterruptedException {
        try {
            return node.restartWanted().toCompletableFuture().get();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(
                    "a restart request must complete with a reason, not an exception", impossible);
        }
    }

    static void tellLogin(RunningNode node, Console console) {
        node.newLogin().ifPresent(login -> console.say(login.text(Console.isTerminal())));
    }

    static String readyLine(RunningNode node, long tookMs) {
        String directories = node.logDirs().stream().map(NodeKeeper::readable).collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                "Millrace %s ready in %.1f s: %s, data %s",
                BuildVersion.text(),
                tookMs / 1000.0,
                String.join(", ", node.addresses()),
                directories);
    }

    private static String readable(Path directory) {
        return directory.isAbsolute() || directory.startsWith(".") ? directory.toString() : "./" + directory;
    }
}
