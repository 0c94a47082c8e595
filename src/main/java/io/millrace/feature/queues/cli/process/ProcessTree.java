package io.millrace.feature.queues.cli.process;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

/** A running command and the processes that it starts. Its streams are pipes, which the caller closes. Confined to one thread. */
public abstract class ProcessTree implements AutoCloseable {
    private final Child command;
    private final Watchdog watchdog;
    private final int killTarget;
    private final long deathsAtStart;

    /** @param deathsAtStart the result of {@link Watchdog#deaths} before the command was started */
    ProcessTree(Child command, Watchdog watchdog, int killTarget, long deathsAtStart) {
        this.command = command;
        this.watchdog = watchdog;
        this.killTarget = killTarget;
        this.deathsAtStart = deathsAtStart;
        watchdog.add(killTarget);
    }

    public OutputStream input() {
        return command.input();
    }

    public InputStream output() {
        return command.output();
    }

    public InputStream errors() {
        return command.errors();
    }

    /** Completes when the command itself has ended. */
    public CompletableFuture<ExitStatus> exit() {
        return command.exit();
    }

    /** Sends SIGTERM to all processes. */
    public abstract void terminate();

    /** Sends SIGKILL to all processes. */
    public abstract void kill();

    /** Returns whether any process remains. */
    public abstract boolean isAlive();

    /**
     * Returns whether a signal has gone to all processes of the worker since the command started, as it does when systemd stops a
     * control group. The exit code then does not prove that the command has finished its work.
     */
    public boolean wasSignaledWithWorker() {
        return watchdog.deaths() > deathsAtStart;
    }

    /** Ends the supervision. Remaining processes continue. */
    @Override
    public void close() {
        watchdog.remove(killTarget);
    }
}
