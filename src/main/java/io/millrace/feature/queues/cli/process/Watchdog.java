package io.millrace.feature.queues.cli.process;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shell in a session of its own, which has two purposes. If the worker is killed, it kills the process groups of the running jobs,
 * which would otherwise run on while they are delivered again. And its own death shows that a signal went to all of the worker's
 * processes, because a process that has been sent a fatal signal does not answer. Thread-safe.
 */
final class Watchdog {
    private static final Logger log = LoggerFactory.getLogger(Watchdog.class);
    private static final String SCRIPT = "trap '' PIPE; while read -r line; do groups=$line; echo; done;"
            + " for group in $groups; do kill -9 -$group; done";

    private final Children children;
    private final Set<Integer> groups = new HashSet<>();
    private Children.@Nullable Child shell;
    private long deaths;

    Watchdog(Children children) {
        this.children = children;
        shell = start();
    }

    private Children.@Nullable Child start() {
        try {
            return children.start(
                    Stream.of(LinuxSpawner.SHELL, "-c", SCRIPT, "millrace-watchdog")
                            .map(word -> word.getBytes(StandardCharsets.US_ASCII))
                            .toList(),
                    List.of());
        } catch (IOException noShell) {
            log.warn(
                    "Cannot start {}, so jobs continue if the worker is killed: {}",
                    LinuxSpawner.SHELL,
                    noShell.getMessage());
            return null;
        }
    }

    synchronized void add(int group) {
        groups.add(group);
        update();
    }

    synchronized void remove(int group) {
        groups.remove(group);
        update();
    }

    /** Returns how often the shell has been killed, up to this moment. */
    synchronized long deaths() {
        update();
        return deaths;
    }

    private void update() {
        while (shell != null && !confirms(shell)) {
            Children.Child dead = shell;
            for (Closeable stream : List.of(dead.input(), dead.output(), dead.errors())) {
                close(stream);
            }
            // A shell that has exited by itself would do so again.
            boolean killed = dead.exit().join().signal() != 0;
            deaths += killed ? 1 : 0;
            shell = killed ? start() : null;
        }
    }

    private boolean confirms(Children.Child running) {
        String line = groups.stream().map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
        try {
            running.input().write(line.getBytes(StandardCharsets.US_ASCII));
            return running.output().read() >= 0;
        } catch (IOException ended) {
            log.debug("The watchdog has ended", ended);
            return false;
        }
    }

    private static void close(Closeable stream) {
        try {
            stream.close();
        } catch (IOException failed) {
            log.debug("Cannot close a pipe of the watchdog", failed);
        }
    }
}
