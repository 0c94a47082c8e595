package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.JsonOption;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs of a queue. Each of its threads receives one job at a time, so the worker never locks a job that it is not running.
 * Thread-safe.
 */
final class Worker {
    /** A receive is never abandoned, because that could use up an attempt. So this is also how long a stop can take. */
    private static final long RECEIVE_WAIT_MS = 2_000;

    private static final long RETRY_MS = 1_000;

    private final Console console;
    private final JsonOption json;
    private final WorkerConnection connection;
    private final JobRunner runner;
    private final StopRequest stop;

    /** The running jobs by {@link HeldJob#identity}. */
    private final Map<String, HeldJob> running = new ConcurrentHashMap<>();

    /** @param outcome {@code done}, {@code released} after a failure, {@code interrupted} if the job keeps its attempt, or {@code lock_lost} if the job is delivered again whatever its result */
    record JobResult(
            String id,
            int attempt,
            String outcome,
            @Nullable String error) {}

    Worker(Console console, JsonOption json, WorkerConnection connection, JobRunner runner, StopRequest stop) {
        this.console = console;
        this.json = json;
        this.connection = connection;
        this.runner = runner;
        this.stop = stop;
    }

    /** Returns once the worker is stopped and has no jobs. */
    void run(QueueSelection queue, int concurrency) {
        guarded(() -> {
            Optional<String> found = connection.findPath(queue);
            while (found.isEmpty()) {
                if (stop.awaitSignal(RETRY_MS)) {
                    return;
                }
                found = connection.findPath(queue);
            }
            String path = found.get();
            console.printErr("Waiting for jobs of queue " + queue.name() + ", " + concurrency + " at a time.");
            List<Thread> threads = IntStream.range(0, concurrency)
                    .mapToObj(number -> new Thread(() -> guarded(() -> work(path)), "worker-" + number))
                    .toList();
            threads.forEach(Thread::start);
            for (Thread thread : threads) {
                thread.join();
            }
        });
        stop.failure().ifPresent(cause -> {
            throw cause instanceof WorkerConnection.Rejected
                    ? CommandFailure.failed(String.valueOf(cause.getMessage()), cause)
                    : cause;
        });
    }

    @FunctionalInterface
    private interface Task {
        void run() throws InterruptedException;
    }

    /** A worker that has lost a thread must not continue as if it were healthy. */
    private void guarded(Task task) {
        try {
            task.run();
        } catch (InterruptedException interrupted) {
            stop.onSignal();
            Thread.currentThread().interrupt();
        } catch (RuntimeException cause) {
            stop.onFailure(cause);
        } catch (OutOfMemoryError full) {
            stop.onFailure(CommandFailure.failed(
                    "The jobs do not fit into the worker's heap. Lower --concurrency, or raise MILLRACE_HEAP.", full));
        }
    }

    private void work(String path) throws InterruptedException {
        while (!stop.isRequested()) {
            Optional<HeldJob> received = receive(path);
            // After its lock has expired, a job can be delivered again while its command is still running here.
            if (received.isPresent()
                    && running.merge(received.get().identity(), received.get(), HeldJob::takeOver)
                            .equals(received.get())) {
                process(received.get());
            }
        }
    }

    private Optional<HeldJob> receive(String path) throws InterruptedException {
        Optional<JsonObject> response =
                connection.post(path + "/receive?encoding=base64&wait_ms=" + RECEIVE_WAIT_MS, new JsonObject());
        if (response.isEmpty()) {
            Thread.sleep(RETRY_MS);
            return Optional.empty();
        }
        return response.get().getJsonArray("records").stream()
                .findFirst()
                .map(record -> new HeldJob(
                        console,
                        connection,
                        path,
                        (JsonObject) record,
                        response.get().getLong("lock_ms")));
    }

    private void process(HeldJob job) throws InterruptedException {
        JobOutcome outcome;
        try {
            outcome = runner.run(job);
        } catch (IOException unstartable) {
            stop.onFailure(CommandFailure.failed(
                    "Stopped, because the command cannot be started: " + unstartable.getMessage() + ".", unstartable));
            outcome = new JobOutcome.Interrupted();
        } finally {
            running.remove(job.identity());
        }
        boolean acknowledged = job.acknowledge(outcome, stop::isOverdue);
        String name = switch (outcome) {
            case JobOutcome.Done _ -> "done";
            case JobOutcome.Failed _ -> "released";
            case JobOutcome.Interrupted _ -> "interrupted";
        };
        report(new JobResult(
                job.id(),
                job.attempt(),
                acknowledged ? name : "lock_lost",
                outcome instanceof JobOutcome.Failed(String reason) ? reason : null));
    }

    private void report(JobResult result) {
        if (json.enabled()) {
            console.printJson(result);
            console.flush();
        } else {
            console.printErr("Job " + result.id() + ", attempt " + result.attempt() + ": "
                    + switch (result.outcome()) {
                        case "done" -> "done.";
                        case "released" ->
                            "failed. " + String.valueOf(result.error()).split("\n", 2)[0];
                        case "interrupted" ->
                            "returned to the queue, because the worker is stopping. The attempt does not count.";
                        default ->
                            "the result was not recorded, because the lock was lost. The job is delivered again.";
                    });
        }
    }
}
