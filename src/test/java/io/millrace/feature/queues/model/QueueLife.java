package io.millrace.feature.queues.model;

import io.millrace.feature.queues.model.Job.State;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** The seeded life of one queue: random steps, after which every job must end as done or as visibly failed. Owned by one thread. */
final class QueueLife implements Life {
    private static final int STEPS = 40;
    private static final long HOUR_MS = 3_600_000;
    private static final long KEEPING_MS = 60_000;

    private final JobBrokers brokers;
    private final String name;
    private final Random random;
    private final QueueConfig config;
    private final QueueClient client;
    private final ModeledQueue queue;
    private final List<String> history = new ArrayList<>();
    private final List<Runnable> crowds;
    private boolean hasCounts = true;

    QueueLife(JobBrokers brokers, long seed) {
        this.brokers = brokers;
        this.name = "jobs-" + seed;
        this.random = new Random(new Random(seed).nextLong()); // Neighboring seeds begin alike.
        this.config = QueueConfig.draw(random);
        this.client = new QueueClient(brokers, seed);
        this.queue = new ModeledQueue(name, config, client);
        this.crowds = new ArrayList<>(
                seed % 4 == 0
                        ? List.of(this::delayEverySecond)
                        : seed % 8 == 2 ? List.of(this::holdEverySecond) : List.of());
    }

    @Override
    public int jobCount() {
        return queue.size();
    }

    @Override
    public void run() {
        create();
        for (int step = 0; step < STEPS; step++) {
            step();
            hasCounts = hasCounts && queue.checkCounts().isPresent();
        }
        note("drain");
        drain();
        Violation.unless(hasCounts, "the API reports no counts", name);
        client.send("DELETE", "/admin/topics/" + name, "", () -> {});
    }

    private void create() {
        JsonObject topic = JsonObject.of(
                "topic_name",
                name,
                "partitions_count",
                config.partitions(),
                "replication_factor",
                brokers.probes().size());
        // The topic cannot be created while a broker is down.
        Await.until("the topic exists", QueueClient.PATIENCE, () -> {
            client.post("/admin/topics", topic);
            return client.get("/admin/topics/" + name).answer().status() == 200;
        });
        String configs = "/admin/groups/" + name + "/configs";
        client.send(
                        "PATCH",
                        configs,
                        JsonObject.of("configs", config.groupConfigs()).encode(),
                        () -> {})
                .requireSuccess();
        brokers.probes()
                .forEach(broker -> Await.untilAsserted("the broker has the configs", QueueClient.PATIENCE, () -> {
                    if (!broker.get(configs).body().contains("\"5000\"")
                            || broker.get("/admin/topics/" + name).status() != 200) {
                        throw new AssertionError("not yet");
                    }
                }));
    }

    private void step() {
        int choice = random.nextInt(100);
        if (choice < 15 || queue.size() == 0) {
            produce(1 + random.nextInt(random.nextBoolean() ? 20 : 300), 20, oneOf("none", "lz4", "gzip"));
        } else if (choice < 18) {
            produce(300, 40_000, "zstd");
        } else if (choice < 20) {
            produce(3, 900_000, "none");
        } else if (choice < 48) {
            receive(oneOf(1, 10, 100, 500, 500));
        } else if (choice < 80) {
            acknowledge(oneOf("accept", "accept", "release", "release", "release", "reject", "extend"));
        } else if (choice < 84) {
            failEverything();
        } else if (choice < 86) {
            note("lose a response");
            queue.loseReceive(oneOf(1, 500), Duration.ofMillis(oneOf(0, 5, 200)));
        } else if (choice < 91) {
            note("redrive");
            queue.redrive(1 + random.nextInt(50));
        } else if (choice < 95 || crowds.isEmpty()) {
            note("idle");
            Await.passing(Duration.ofMillis(random.nextInt(2_500)));
        } else {
            crowds.remove(0).run();
        }
    }

    private void produce(int count, int bytes, String codec) {
        note("produce " + count + " x " + bytes + " B " + codec);
        byte[] value = ('"' + "x".repeat(bytes) + '"').getBytes(StandardCharsets.UTF_8);
        int timeoutMs = (int) QueueClient.PATIENCE.toMillis();
        try (KafkaProducer<byte[], byte[]> producer = Clients.bytesProducer(
                brokers.bootstrap(),
                Map.of(
                        "compression.type",
                        codec,
                        "batch.size",
                        1_000_000,
                        "linger.ms",
                        20,
                        "delivery.timeout.ms",
                        timeoutMs,
                        "max.block.ms",
                        timeoutMs))) {
            int partition = random.nextInt(config.partitions());
            List<Future<RecordMetadata>> sent = IntStream.range(0, count)
                    .mapToObj(i -> producer.send(new ProducerRecord<>(name, partition, null, value)))
                    .toList();
            for (Future<RecordMetadata> each : sent) {
                queue.onProduced(partition, each.get().offset());
            }
        } catch (ExecutionException | InterruptedException failed) {
            throw new Violation("a job could not be produced", failed);
        }
    }

    private List<Job> receive(int maxRecords) {
        List<Job> received = queue.receive(maxRecords, 200);
        note("receive " + received.size() + " of " + maxRecords);
        return received;
    }

    private void acknowledge(String action) {
        int percent = oneOf(30, 50, 100);
        long delayMs = oneOf(0L, 0L, 1_500L, 20_000L, HOUR_MS);
        List<Job> chosen = queue.held().stream()
                .filter(job -> random.nextInt(100) < percent)
                .toList();
        note(action + " " + chosen.size() + (action.equals("release") ? " for " + delayMs + " ms" : ""));
        queue.acknowledge(action, chosen, delayMs);
    }

    /** The workers' database is down. */
    private void failEverything() {
        note("release whatever comes");
        for (int round = 0; round < 30; round++) {
            List<Job> received = queue.receive(20, 0);
            queue.acknowledge("release", received, 0);
        }
    }

    private void delayEverySecond() {
        note("delay every second job");
        acceptEverySecond(true);
    }

    private void holdEverySecond() {
        note("hold every second job");
        acceptEverySecond(false);
    }

    /** Leaves more ranges of jobs in different states than a partition keeps on the heap. */
    private void acceptEverySecond(boolean delaysOthers) {
        produce(12_000, 5, "none");
        for (int round = 0; round < 150; round++) {
            List<Job> received = queue.receive(500, 200);
            if (received.isEmpty()) {
                return;
            }
            queue.acknowledge("accept", everySecond(received, 0), 0);
            if (delaysOthers) {
                queue.acknowledge("release", everySecond(received, 1), HOUR_MS);
            }
        }
    }

    private static List<Job> everySecond(List<Job> jobs, int remainder) {
        return IntStream.range(0, jobs.size())
                .filter(i -> i % 2 == remainder)
                .mapToObj(jobs::get)
                .toList();
    }

    /** Accepts all that comes. Without progress, it waits long enough for a restart, for locks and for DLQ writes. */
    private void drain() {
        queue.acknowledge("accept", queue.held(), 0);
        Job.Moment progress = client.now();
        while (true) {
            List<Job> received = queue.receive(500, 500);
            queue.acknowledge("accept", received, 0);
            Job.Moment now = client.now();
            if (!received.isEmpty() || now.era() != progress.era() || now.era() % 2 == 1) {
                progress = now;
            }
            if (received.isEmpty()) {
                List<Job> left = queue.unaccounted();
                long open = queue.checkCounts().orElse(0L);
                if (left.isEmpty() && open == 0) {
                    return;
                }
                boolean allFailed = !left.isEmpty()
                        && left.stream().allMatch(job -> job.states(now).contains(State.FAILED));
                Violation.unless(
                        now.ms() - progress.ms() < KEEPING_MS,
                        allFailed ? "a failed job is not kept" : "a job is never delivered",
                        open + " open, " + left.size() + " unaccounted: " + left.subList(0, Math.min(3, left.size())));
                queue.releaseAll();
            }
        }
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private void note(String step) {
        history.add(step + (brokers.era() > 0 ? " @" + brokers.era() : ""));
    }

    @Override
    public String toString() {
        return name + " " + config + "\n  " + String.join("; ", history);
    }
}
