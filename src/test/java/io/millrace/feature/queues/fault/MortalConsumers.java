package io.millrace.feature.queues.fault;

import io.millrace.feature.queues.fault.ShareStep.Kind;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.PeerClasspath;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Consumers of one share group, each in a process of its own that is killed at a point which a seed decides, and has a successor then. What
 * a process did is known up to its last line. Each line of successors has a thread; the rest belongs to one test thread.
 */
final class MortalConsumers implements AutoCloseable {
    private static final long LOOK_MS = 200;
    private static final int LONGEST_SILENCE_MS = 4_000;

    private final List<String> arguments;
    private final ShareHistory history;
    private final List<Thread> lines = new ArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger kills = new AtomicInteger();
    private volatile boolean over;

    /** How a consumer ends. */
    private enum End {
        /** Some time after it got records of which it never says anything; their locks may be over by then. */
        SILENT(Kind.GOT, 10),
        /** While it has records settled, and does not hear of it any more. */
        SETTLING(Kind.SAYS, 250),
        /** While it tells of what was settled; it has new records, or asks for them, by the time that it is gone. */
        SETTLED(Kind.SETTLED, 250);

        private final Kind counted;
        private final int most;

        End(Kind counted, int most) {
            this.counted = counted;
            this.most = most;
        }
    }

    MortalConsumers(String bootstrap, String groupId, String topic, int count, ShareHistory history) {
        this.arguments = List.of(bootstrap, groupId, topic);
        this.history = history;
        Random seeds = Seeds.random("MortalConsumers", 1);
        for (int number = 0; number < count; number++) {
            Random random = new Random(seeds.nextLong());
            Thread line = new Thread(() -> succeed(random), "mortal consumers " + number);
            lines.add(line);
            line.start();
        }
    }

    /** One after the other, until it is enough. */
    private void succeed(Random random) {
        try {
            while (!over) {
                live(End.values()[random.nextInt(End.values().length)], random);
            }
        } catch (IOException failed) {
            failures.add("a consumer cannot be started: " + failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void live(End end, Random random) throws IOException, InterruptedException {
        CountDownLatch steps = new CountDownLatch(1 + random.nextInt(end.most));
        Duration pause = Duration.ofMillis(end == End.SILENT ? random.nextInt(LONGEST_SILENCE_MS) : 0);
        try (ChildProcess consumer = ChildProcess.start(
                "share consumer",
                command(end),
                line -> ShareStep.parse(line).ifPresent(step -> {
                    history.add(step);
                    if (step.kind() == end.counted) {
                        steps.countDown();
                    }
                }))) {
            while (!over && !steps.await(LOOK_MS, TimeUnit.MILLISECONDS)) {
                if (!consumer.isAlive()) {
                    failures.add("a consumer ended by itself: " + consumer.story());
                    return;
                }
            }
            if (!over) {
                Await.passing(pause);
            }
            consumer.kill();
            kills.incrementAndGet();
        }
    }

    private List<String> command(End end) {
        List<String> command = new ArrayList<>(List.of(
                ChildProcess.java(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                PeerClasspath.of("kafka").withTestClasses(),
                ShareWorkerProgram.class.getName()));
        command.addAll(arguments);
        command.add(Boolean.toString(end == End.SILENT));
        return command;
    }

    /** How many were killed up to now. */
    int kills() {
        return kills.get();
    }

    /** Of consumers that ended otherwise. */
    List<String> failures() {
        return List.copyOf(failures);
    }

    /** Kills those that live, and starts no more. */
    @Override
    public void close() {
        over = true;
        try {
            for (Thread line : lines) {
                line.join();
            }
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException("consumers may still run", interrupted);
        }
    }
}
