package io.millrace.feature.queues.cli.process;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

/** A running command and the processes that it starts. Its streams are pipes, which the caller closes. Confined to one thread. */
public interface ProcessTree extends AutoCloseable {
    OutputStream input();

    InputStream output();

    InputStream errors();

    /** Completes when the command itself has ended. */
    CompletableFuture<ExitStatus> exit();

    /** Sends SIGTERM to all processes. */
    void terminate();

    /** Sends SIGKILL to all processes. */
    void kill();

    /** Returns whether any process remains. */
    boolean isAlive();

    /**
     * Returns whether a signal has gone to all processes of the worker since the command started, as it does when systemd stops a
     * control group. The exit code then does not prove that the command has finished its work.
     */
    boolean wasSignaledWithWorker();

    /** Ends the supervision. Remaining processes continue. */
    @Override
    void close();
}
