package io.millrace.cli.bench;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.Clock;
import io.millrace.common.logging.ProducerErrorCapture;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The clients and output of one benchmark run. Confined to the command's thread; each client runs on its own thread.
 */
final class BenchRun implements AutoCloseable {
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final Console console;
    private final Clock clock;
    private final ProducerErrorCapture producerErrors = ProducerErrorCapture.listen();
    private final long startNanos;
    private final List<LoadMeter> meters = new ArrayList<>();
    private final List<Future<?>> clients = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "bench");
        thread.setDaemon(true); // An interrupted command does not wait for its clients.
        return thread;
    });
    private long lastLineNanos;

    BenchRun(Console console, Clock clock) {
        this.console = console;
        this.clock = clock;
        this.startNanos = clock.nowNanos();
        this.lastLineNanos = startNanos;
    }

    void addMeter(LoadMeter meter) {
        meters.add(meter);
    }

    long records(String verb) {
        return meters.stream()
                .filter(meter -> meter.verb().equals(verb))
                .mapToLong(LoadMeter::records)
                .sum();
    }

    void start(Runnable client) {
        clients.add(threads.submit(client));
    }

    /** Waits for all started clients, printing a line every second. Throws if a client failed. */
    void awaitClients() throws InterruptedException, ExecutionException {
        for (Future<?> client : clients) {
            while (!hasEnded(client, lastLineNanos + SECOND_NANOS - clock.nowNanos())) {
                printProgress();
            }
        }
        clients.clear();
    }

    private static boolean hasEnded(Future<?> client, long patienceNanos)
            throws InterruptedException, ExecutionException {
        try {
            client.get(Math.max(1, patienceNanos), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private void printProgress() {
        long nowNanos = clock.nowNanos();
        double seconds = (nowNanos - lastLineNanos) / 1e9;
        lastLineNanos = nowNanos;
        meters.forEach(meter -> console.printErr(meter.progress(seconds)));
    }

    /** Prints the summary and returns true if nothing failed. */
    boolean summarize(JsonOption json) {
        double seconds = (clock.nowNanos() - startNanos) / 1e9;
        json.printList(
                console,
                "results",
                meters.stream().map(meter -> meter.result(seconds)).toList(),
                results -> meters.forEach(meter -> console.printlnAndFlush(meter.summary(seconds))));
        for (LoadMeter meter : meters) {
            meter.firstFailure()
                    .ifPresent(failure -> console.printErr("First failure: "
                            + ClientErrors.explainSendFailure(failure, producerErrors.last())
                                    .message()));
        }
        return meters.stream().allMatch(meter -> meter.firstFailure().isEmpty());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        producerErrors.close();
    }
}
