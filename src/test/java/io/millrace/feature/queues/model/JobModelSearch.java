package io.millrace.feature.queues.model;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The program behind {@code scripts/model-test --jobs}, which passes its options as system properties. */
public final class JobModelSearch {
    private final long firstSeed;
    private final int concurrentQueues;
    private final Duration restartInterval;
    private final Map<String, Integer> findings = new ConcurrentSkipListMap<>();
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong jobs = new AtomicLong();
    private int restarts;

    JobModelSearch(long firstSeed, int concurrentQueues, Duration restartInterval) {
        this.firstSeed = firstSeed;
        this.concurrentQueues = concurrentQueues;
        this.restartInterval = restartInterval;
    }

    public static void main(String[] arguments) throws Exception {
        JobModelSearch search = new JobModelSearch(
                Long.parseLong(option("seed", "0")), Integer.parseInt(option("topics", "8")), Duration.ofSeconds(25));
        String[] sizes = option("nodes", "1,3").split(",", -1);
        for (String size : sizes) {
            search.run(
                    Path.of(arguments[0], "nodes-" + size),
                    Integer.parseInt(size),
                    Duration.parse("PT" + option("for", "30m")).dividedBy(sizes.length));
        }
        search.findings.forEach((rule, count) -> System.out.println("Found " + count + " times: " + rule));
        System.out.printf(
                "%s: %s queues with %s jobs from seed %s on %s brokers, %s restarts, %s findings%n",
                search.findings.isEmpty() ? "PASSED" : "FAILED",
                search.started.get(),
                search.jobs.get(),
                search.firstSeed,
                String.join(" and ", sizes),
                search.restarts,
                search.findings.size());
        System.exit(search.findings.isEmpty() ? 0 : 1);
    }

    /** Starts queues and restarts brokers for a time, and lets the last queues finish. Each thread runs at least one. */
    void run(Path home, int nodes, Duration time) throws IOException, InterruptedException {
        JobBrokers brokers = new JobBrokers(home, nodes);
        ExecutorService threads = Executors.newFixedThreadPool(concurrentQueues);
        try (brokers) {
            brokers.start();
            long endNanos = System.nanoTime() + time.toNanos();
            for (int thread = 0; thread < concurrentQueues; thread++) {
                threads.execute(() -> {
                    do {
                        long seed = firstSeed + started.getAndIncrement();
                        live(seed % 2 == 1 ? new RemovalLife(brokers, seed) : new QueueLife(brokers, seed));
                    } while (System.nanoTime() < endNanos);
                });
            }
            threads.shutdown();
            Random random = new Random(firstSeed);
            boolean restarted = false;
            while (!threads.awaitTermination(restartInterval.toMillis(), TimeUnit.MILLISECONDS)) {
                if (System.nanoTime() < endNanos || !restarted) {
                    System.out.printf(
                            "%s; %s queues, %s findings%n", brokers.restart(random), started.get(), findings.size());
                    restarted = true;
                    restarts++;
                }
            }
        } finally {
            threads.shutdownNow();
        }
        brokers.errors().stream().limit(10).forEach(error -> findings.merge(error, 1, Integer::sum));
    }

    private void live(Life life) {
        try {
            life.run();
        } catch (RuntimeException | AssertionError failure) {
            String rule = failure instanceof Violation violation ? violation.rule : failure.toString();
            if (findings.merge(rule, 1, Integer::sum) <= 3) {
                System.out.println("FAILURE " + failure + "\n  " + life);
            }
        }
        jobs.addAndGet(life.jobCount());
    }

    /** Returns how often each rule was broken. */
    Map<String, Integer> findings() {
        return findings;
    }

    private static String option(String name, String fallback) {
        return System.getProperty("millrace.model." + name, fallback);
    }
}
