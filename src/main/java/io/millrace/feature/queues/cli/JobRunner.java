package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.common.SystemClock;
import io.millrace.common.text.Amounts;
import io.millrace.feature.queues.cli.process.ExitStatus;
import io.millrace.feature.queues.cli.process.ProcessTree;
import io.millrace.feature.queues.cli.process.Spawner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the command for a job, keeps the job's lock meanwhile, and decides its outcome. A command that was cut off is never done,
 * whatever its exit code. Thread-safe.
 *
 * @param timeout how long a job may run
 * @param ownsOutput whether the command's standard output goes to the worker's
 */
record JobRunner(
        Spawner spawner,
        List<String> command,
        Optional<Duration> timeout,
        StopRequest stop,
        Console console,
        boolean ownsOutput) {
    private static final long CHECK_MS = 200;
    private static final long CLEANUP_CHECK_MS = 20;

    /** Covers a deployment that replaces the program. */
    private static final long START_RETRY_MS = 5_000;

    /** The time between SIGTERM and SIGKILL. With the default stop timeout, it fits into the 30 seconds that Kubernetes allows. */
    private static final long CLEANUP_MS = 5_000;

    /** A job can end before the worker has handled the signal that both were sent. */
    private static final long SIGNAL_DELAY_MS = 2_000;

    /** @throws IOException if the command cannot be started */
    JobOutcome run(HeldJob job) throws IOException, InterruptedException {
        Optional<ProcessTree> started = start(job);
        if (started.isEmpty()) {
            return new JobOutcome.Interrupted();
        }
        try (ProcessTree processes = started.get()) {
            return supervise(job, processes, new JobProcess(processes, job.value(), console, ownsOutput));
        }
    }

    /** Returns empty if the worker is stopping. */
    private Optional<ProcessTree> start(HeldJob job) throws IOException, InterruptedException {
        Map<String, Optional<byte[]>> variables = job.variables();
        long deadlineMs = nowMs() + START_RETRY_MS;
        while (!stop.isRequested()) {
            try {
                return Optional.of(spawner.spawn(command, variables));
            } catch (IOException unstartable) {
                if (nowMs() >= deadlineMs) {
                    throw unstartable;
                }
            }
            Thread.sleep(CHECK_MS);
            job.extendIfDue();
        }
        return Optional.empty();
    }

    private JobOutcome supervise(HeldJob job, ProcessTree processes, JobProcess process) throws InterruptedException {
        long startMs = nowMs();
        while (true) {
            Optional<ExitStatus> exit = process.awaitExit(CHECK_MS);
            if (exit.isPresent()) {
                return outcome(job, processes, process, exit.get());
            }
            boolean timedOut =
                    timeout.isPresent() && nowMs() - startMs >= timeout.get().toMillis();
            if (timedOut || stop.isOverdue()) {
                processes.terminate();
                awaitCleanup(job, processes);
                String errors = process.drain();
                return timedOut
                        ? failure(
                                "was terminated, because it exceeded the --timeout of "
                                        + Amounts.duration(timeout.orElseThrow().toMillis()),
                                errors)
                        : new JobOutcome.Interrupted();
            }
            job.extendIfDue();
        }
    }

    private JobOutcome outcome(HeldJob job, ProcessTree processes, JobProcess process, ExitStatus exit)
            throws InterruptedException {
        boolean allSignaled = processes.wasSignaledWithWorker();
        if ((allSignaled || exit.isFromStopSignal()) && stop.awaitSignal(SIGNAL_DELAY_MS)) {
            if (!allSignaled) {
                processes.terminate();
            }
            awaitCleanup(job, processes);
            process.drain();
            return new JobOutcome.Interrupted();
        }
        String errors = process.drain();
        while (process.isOutputDelayed(CHECK_MS)) {
            if (stop.isOverdue()) {
                return new JobOutcome.Interrupted();
            }
            job.extendIfDue();
        }
        // Ctrl-C also ends the other commands of a pipeline, which is no reason to repeat a job.
        if (process.hasLostOutput() && !stop.awaitSignal(SIGNAL_DELAY_MS)) {
            stop.onFailure(CommandFailure.failed("Stopped, because standard output cannot be written."
                    + " Check the disk, or the command that reads the pipe."));
            return failure(exit.describe() + ", but the worker could not write its output", errors);
        }
        return exit.isSuccess() ? new JobOutcome.Done() : failure(exit.describe(), errors);
    }

    /** Waits for all processes, because a script usually ends before the programs that it has started. */
    private static void awaitCleanup(HeldJob job, ProcessTree processes) throws InterruptedException {
        long deadlineMs = nowMs() + CLEANUP_MS;
        while (processes.isAlive()) {
            if (nowMs() >= deadlineMs) {
                processes.kill();
                return;
            }
            Thread.sleep(CLEANUP_CHECK_MS);
            job.extendIfDue();
        }
    }

    private static JobOutcome failure(String predicate, String errors) {
        return new JobOutcome.Failed(("The command " + predicate + ".\n" + errors).strip());
    }

    private static long nowMs() {
        return SystemClock.INSTANCE.monotonicMs();
    }
}
