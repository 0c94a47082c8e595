package io.millrace.feature.queues.cli.process;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A shell that is started like a job, and has two purposes. If the worker is killed, it kills the running jobs, which would otherwise
 * run on while they are delivered again. And its own death shows that a signal went to the jobs as well as to the worker, because a
 * process that has been sent a fatal signal does not answer. Thread-safe.
 */
final class Watchdog {
    private static final Logger log = LoggerFactory.getLogger(Watchdog.class);
    static final String SHELL = "/bin/sh";

    private static final String SCRIPT = "trap '' PIPE; while read -r line; do targets=$line; echo; done;"
            + " for target in $targets; do kill -9 $target; done";

    private final Starter starter;
    private final Set<Integer> targets = new HashSet<>();
    private @Nullable Child shell;
    private long deaths;

    @FunctionalInterface
    interface Starter {
        Child start(List<String> command) throws IOException;
    }

    Watchdog(Starter starter) {
        this.starter = starter;
        shell = start();
    }

    private @Nullable Child start() {
        try {
            return starter.start(List.of(SHELL, "-c", SCRIPT, "millrace-watchdog"));
        } catch (IOException noShell) {
            log.warn("Cannot start {}, so jobs continue if the worker is killed: {}", SHELL, noShell.getMessage());
            return null;
        }
    }

    /** @param target the ID of a process, or the negated ID of a process group */
    synchronized void add(int target) {
        targets.add(target);
        update();
    }

    synchronized void remove(int target) {
        targets.remove(target);
        update();
    }

    /** Returns how often the shell has been killed, up to this moment. */
    synchronized long deaths() {
        update();
        return deaths;
    }

    private void update() {
        while (shell != null && !confirms(shell)) {
            Child dead = shell;
            for (Closeable stream : List.of(dead.input(), dead.output(), dead.errors())) {
                close(stream);
            }
            // A shell that has exited by itself would do so again.
            boolean killed = dead.exit().join().isFromSignal();
            deaths += killed ? 1 : 0;
            shell = killed ? start() : null;
        }
    }

    private boolean confirms(Child running) {
        String line = targets.stream().map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
        try {
            running.input().write(line.getBytes(StandardCharsets.US_ASCII));
            running.input().flush();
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
