package io.millrace.cli.start;

import io.millrace.cli.terminal.BuildVersion;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.Clock;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs a broker until the process is asked to exit, and restarts the broker when it requests that.
 *
 * <p>Thread-safe: {@link #run} blocks the command's thread, and {@link #shutdown} is called from the JVM shutdown hook. The
 * thread that holds the lock stops the broker, and the other finds none running.
 */
final class BrokerSupervisor {
    private final Console console;
    private final JsonOption json;
    private final Supplier<RunningNode> starter;
    private final Clock clock;
    private Optional<RunningNode> running = Optional.empty();

    BrokerSupervisor(Console console, JsonOption json, Supplier<RunningNode> starter, Clock clock) {
        this.json = json;
        this.console = console;
        this.starter = starter;
        this.clock = clock;
    }

    /**
     * Starts the broker and prints the ready line. Returns only if the broker needed a restart and could not be
     * stopped.
     *
     * @param beganMs when startup began, in ms since the epoch
     * @return the process exit code
     */
    int run(long beganMs) throws InterruptedException {
        long sinceMs = beganMs;
        while (true) {
            RunningNode node = starter.get();
            setRunning(node);
            printReady(console, json, node, clock.nowMs() - sinceMs);
            node.extraReadyLine().ifPresent(json.messages(console)::printlnAndFlush);
            String why = awaitRestartRequest(node);
            console.printErr("Millrace is restarting automatically: " + why + ".");
            sinceMs = clock.nowMs();
            if (shutdown().orElse(ExitCode.OK) != ExitCode.OK) {
                return ExitCode.FAILED;
            }
        }
    }

    private synchronized void setRunning(RunningNode node) {
        running = Optional.of(node);
    }

    /** Shuts the broker down cleanly and returns the exit code, or empty if no broker is running. */
    synchronized Optional<Integer> shutdown() {
        Optional<Integer> exitCode = running.map(new GracefulShutdown(console)::run);
        running = Optional.empty();
        return exitCode;
    }

    private static String awaitRestartRequest(RunningNode node) throws InterruptedException {
        try {
            return node.restartRequested().toCompletableFuture().get();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(
                    "a restart request must complete with a reason, not an exception", impossible);
        }
    }

    private record Ready(String version, long startupMs, List<String> addresses, List<String> logDirs) {}

    static void printReady(Console console, JsonOption json, RunningNode node, long tookMs) {
        List<String> logDirs = node.logDirs().stream().map(Path::toString).toList();
        json.print(
                console,
                new Ready(BuildVersion.text(), tookMs, node.addresses(), logDirs),
                ready -> console.println(readyLine(node, tookMs)));
        console.flush();
        node.initialCredentials()
                .ifPresent(login -> json.messages(console).printlnAndFlush(login.text(Console.isTerminal())));
    }

    static String readyLine(RunningNode node, long tookMs) {
        String directories =
                node.logDirs().stream().map(BrokerSupervisor::readable).collect(Collectors.joining(", "));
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
