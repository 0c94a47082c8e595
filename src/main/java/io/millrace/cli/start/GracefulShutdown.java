package io.millrace.cli.start;

import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import java.time.Duration;

/**
 * Supervises a broker's clean shutdown. It reports the step being waited for, and abandons a step that does not finish,
 * for example on a hung disk. Otherwise only SIGKILL could stop the process.
 *
 * <p>Abandoning the shutdown loses no acknowledged data: the next startup recovers as after a crash. Confined to the
 * thread that stops the process; the broker stops on a separate thread.
 */
final class GracefulShutdown {
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);
    private static final int REPORTS_PER_STEP = 12;

    private final Console console;
    private final long betweenReportsMs;

    GracefulShutdown(Console console) {
        this(console, BETWEEN_REPORTS);
    }

    /**
     * Reports every {@code betweenReports} instead of every ten seconds. A step times out after twelve such intervals.
     */
    GracefulShutdown(Console console, Duration betweenReports) {
        this.console = console;
        this.betweenReportsMs = betweenReports.toMillis();
    }

    /** Stops the broker and returns the process exit code. */
    int run(RunningNode node) {
        CloseAttempt attempt = new CloseAttempt(node);
        Thread closing = new Thread(attempt, "stop");
        closing.setDaemon(true);
        closing.start();
        try {
            return await(closing, attempt, node);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            console.note("Shutdown was interrupted while stopping " + node.stopping()
                    + ". Log recovery will run on the next start.");
            return ExitCode.FAILED;
        }
    }

    private int await(Thread closing, CloseAttempt attempt, RunningNode node) throws InterruptedException {
        String step = "";
        int reports = 0;
        closing.join(betweenReportsMs);
        while (closing.isAlive()) {
            String now = node.stopping();
            reports = now.equals(step) ? reports + 1 : 1;
            step = now;
            if (reports >= REPORTS_PER_STEP) {
                console.note("Clean shutdown timed out while stopping " + step
                        + ". Check the disks of the log directories, and the kernel log for hung I/O. No acknowledged"
                        + " records are lost. Log recovery will run on the next start.");
                return ExitCode.FAILED;
            }
            console.note("Still stopping " + step + ".");
            closing.join(betweenReportsMs);
        }
        return attempt.report(console);
    }

    /** One call of {@link RunningNode#close}; its outcome may be read once its thread has ended. */
    private static final class CloseAttempt implements Runnable {
        private final RunningNode node;
        private String failure = "";

        CloseAttempt(RunningNode node) {
            this.node = node;
        }

        @Override
        public void run() {
            try {
                node.close();
            } catch (RuntimeException e) {
                failure = e.toString();
            }
        }

        int report(Console console) {
            if (failure.isEmpty()) {
                console.say("Millrace stopped.");
                return ExitCode.OK;
            }
            console.note("Millrace did not stop cleanly: " + failure + ". Log recovery will run on the next start.");
            return ExitCode.FAILED;
        }
    }
}
