package io.millrace.feature.queues.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.SystemClock;
import io.millrace.feature.queues.http.admin.QueueDescription;
import io.millrace.http.json.ApiJson;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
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
    private static final long CHECK_MS = 200;

    /** Covers a deployment that replaces the program. It is longer than a receive waits. */
    private static final long START_RETRY_MS = 5_000;

    private final Console console;
    private final JsonOption json;
    private final WorkerConnection connection;
    private final List<String> command;
    private final Duration stopTimeout;

    private final CountDownLatch stopping = new CountDownLatch(1);
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private final AtomicLong stoppedAtMs = new AtomicLong(Long.MAX_VALUE);

    /** The running jobs by {@link HeldJob#identity}. */
    private final Map<String, HeldJob> running = new ConcurrentHashMap<>();

    /** @param outcome {@code done}, {@code released}, or {@code lock_lost} if the job is delivered again whatever its result */
    record JobResult(
            String id,
            int attempt,
            String outcome,
            @Nullable String error) {}

    Worker(Console console, JsonOption json, WorkerConnection connection, List<String> command, Duration stopTimeout) {
        this.console = console;
        this.json = json;
        this.connection = connection;
        this.command = command;
        this.stopTimeout = stopTimeout;
    }

    /** Returns once the worker is stopped and has no jobs. */
    void run(QueueSelection queue, int concurrency) {
        guarded(() -> {
            Optional<JsonObject> described = connection.get(QueueCommand.path(queue.name()));
            while (described.isEmpty()) {
                if (stopping.await(RETRY_MS, TimeUnit.MILLISECONDS)) {
                    return;
                }
                described = connection.get(QueueCommand.path(queue.name()));
            }
            String path = queue.path(ApiJson.convert(described.get(), QueueDescription.class));
            console.printErr("Waiting for jobs of queue " + queue.name() + ", " + concurrency + " at a time.");
            List<Thread> threads = IntStream.range(0, concurrency)
                    .mapToObj(number -> new Thread(() -> guarded(() -> work(path)), "worker-" + number))
                    .toList();
            threads.forEach(Thread::start);
            for (Thread thread : threads) {
                thread.join();
            }
        });
        failure().ifPresent(cause -> {
            throw cause instanceof WorkerConnection.Rejected
                    ? CommandFailure.failed(String.valueOf(cause.getMessage()), cause)
                    : cause;
        });
    }

    /** Receives no more jobs, and gives the running ones the stop timeout. */
    void stop() {
        stoppedAtMs.accumulateAndGet(SystemClock.INSTANCE.monotonicMs(), Math::min);
        stopping.countDown();
    }

    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure.get());
    }

    private void fail(RuntimeException cause) {
        failure.compareAndSet(null, cause);
        stop();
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
            stop();
            Thread.currentThread().interrupt();
        } catch (RuntimeException cause) {
            fail(cause);
        } catch (OutOfMemoryError full) {
            fail(CommandFailure.failed(
                    "The jobs do not fit into the worker's heap. Lower --concurrency, or raise MILLRACE_HEAP.", full));
        }
    }

    private boolean isOverdue() {
        return isStopping() && SystemClock.INSTANCE.monotonicMs() - stoppedAtMs.get() >= stopTimeout.toMillis();
    }

    private boolean isStopping() {
        return stopping.getCount() == 0;
    }

    private void work(String path) throws InterruptedException {
        while (!isStopping()) {
            Optional<HeldJob> received = receive(path);
            // After a failover, a job can be delivered again while its command is still running here.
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
        Optional<String> error;
        try {
            error = awaitResult(job, start(job));
        } catch (IOException unstartable) {
            fail(CommandFailure.failed(
                    "Stopped, because the command cannot be started: " + unstartable.getMessage(), unstartable));
            Thread.sleep(
                    RECEIVE_WAIT_MS); // Otherwise another thread would receive the job, and use up one more attempt.
            error = Optional.of("The command could not be started: " + unstartable.getMessage());
        } finally {
            running.remove(job.identity());
        }
        boolean acknowledged = job.acknowledge(error, this::isOverdue);
        report(new JobResult(
                job.id(),
                job.attempt(),
                !acknowledged ? "lock_lost" : error.isEmpty() ? "done" : "released",
                error.orElse(null)));
    }

    private JobProcess start(HeldJob job) throws IOException, InterruptedException {
        Map<String, String> environment = Map.of("JOB_ID", job.id(), "JOB_ATTEMPT", Integer.toString(job.attempt()));
        long deadlineMs = SystemClock.INSTANCE.monotonicMs() + START_RETRY_MS;
        while (true) {
            try {
                return new JobProcess(command, environment, job.value(), console, !json.enabled());
            } catch (IOException unstartable) {
                if (SystemClock.INSTANCE.monotonicMs() >= deadlineMs) {
                    throw unstartable;
                }
            }
            Thread.sleep(CHECK_MS);
            job.extendIfDue();
        }
    }

    private Optional<String> awaitResult(HeldJob job, JobProcess process) throws InterruptedException {
        while (!process.awaitExit(CHECK_MS)) {
            if (isOverdue()) {
                process.terminate();
                return Optional.of("The worker was stopped before the command had finished.");
            }
            job.extendIfDue();
        }
        return process.error();
    }

    private void report(JobResult result) {
        if (json.enabled()) {
            console.printJson(result);
            console.flush();
        } else {
            console.printErr("Job " + result.id() + ", attempt " + result.attempt() + ": "
                    + switch (result.outcome()) {
                        case "done" -> "done.";
                        case "released" -> "failed.";
                        default ->
                            "the result was not recorded, because the lock was lost. The job is delivered again.";
                    });
        }
    }
}
