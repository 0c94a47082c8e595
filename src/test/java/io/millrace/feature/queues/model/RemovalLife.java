package io.millrace.feature.queues.model;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * The seeded life of a queue with default settings, whose topic has transactions, is trimmed or compacted, and is deleted and
 * restored. Every committed job must end as done or listed, and one that was listed with its content must keep that. Owned by one
 * thread.
 */
final class RemovalLife implements Life {
    private static final int STEPS = 30;
    private static final long KEEPING_MS = 45_000;
    private static final int TIMEOUT_MS = (int) QueueClient.PATIENCE.toMillis();

    private final JobBrokers brokers;
    private final String name;
    private final String path;
    private final Random random;
    private final QueueClient client;
    private final boolean compacted;
    private final boolean aborts;
    private final List<String> history = new ArrayList<>();

    /** The values of the committed jobs, by offset. */
    private final Map<Long, String> jobs = new TreeMap<>();

    private final Set<Long> done = new HashSet<>();
    private final Set<Long> listedWithContent = new HashSet<>();
    private long endOffset;
    private long logStart;

    RemovalLife(JobBrokers brokers, long seed) {
        this.brokers = brokers;
        this.name = "jobs-" + seed;
        this.path = "/api/v1/topics/" + name + "/queues/" + name;
        this.random = new Random(new Random(seed).nextLong());
        this.client = new QueueClient(brokers, seed);
        this.compacted = seed % 4 == 3;
        this.aborts = seed % 8 < 4;
    }

    @Override
    public int jobCount() {
        return jobs.size();
    }

    @Override
    public void run() {
        try {
            create();
            for (int step = 0; step < STEPS; step++) {
                step();
            }
        } catch (ExecutionException | InterruptedException failed) {
            throw new Violation("a Kafka client failed", failed);
        }
        drain();
        client.send("DELETE", "/admin/topics/" + name, "", () -> {});
    }

    private void create() {
        JsonObject topic = JsonObject.of(
                "topic_name",
                name,
                "partitions_count",
                1,
                "replication_factor",
                brokers.probes().size());
        Await.until("the topic exists", QueueClient.PATIENCE, () -> {
            client.post("/admin/topics", topic);
            return client.get("/admin/topics/" + name).answer().status() == 200;
        });
        awaitTopic();
        if (compacted) {
            JsonObject configs = JsonObject.of(
                    "cleanup.policy", "compact", "segment.ms", "300", "min.cleanable.dirty.ratio", "0.01");
            client.send(
                            "PATCH",
                            "/admin/topics/" + name + "/configs",
                            JsonObject.of("configs", configs).encode(),
                            () -> {})
                    .requireSuccess();
        }
        receive();
    }

    private void awaitTopic() {
        brokers.probes()
                .forEach(broker -> Await.untilAsserted(
                        "the broker has the topic",
                        QueueClient.PATIENCE,
                        () -> Violation.unless(
                                broker.get("/admin/topics/" + name).status() == 200, "the topic is unknown", name)));
    }

    private void step() throws ExecutionException, InterruptedException {
        int choice = random.nextInt(100);
        if (choice < 25 || jobs.isEmpty()) {
            produce(!aborts || random.nextBoolean());
        } else if (choice < 60) {
            work(List.of("accept", "reject", "reject", "release").get(random.nextInt(4)));
        } else if (choice < 80) {
            redrive();
            remove();
        } else if (choice < 96) {
            remove();
        } else {
            deleteAndRestore();
        }
    }

    private void produce(boolean commits) throws ExecutionException, InterruptedException {
        history.add(commits ? "commit" : "abort");
        Map<String, Object> configs = Map.of(
                "transactional.id",
                name,
                "delivery.timeout.ms",
                TIMEOUT_MS,
                "max.block.ms",
                TIMEOUT_MS,
                "transaction.timeout.ms",
                TIMEOUT_MS);
        try (KafkaProducer<byte[], byte[]> producer = Clients.bytesProducer(brokers.bootstrap(), configs)) {
            producer.initTransactions();
            producer.beginTransaction();
            String value = "job-" + history.size();
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int left = 1 + random.nextInt(6); left > 0; left--) {
                sent.add(producer.send(new ProducerRecord<>(name, bytes("key-" + random.nextInt(6)), bytes(value))));
            }
            for (Future<RecordMetadata> each : sent) {
                endOffset = each.get().offset() + 1;
                if (commits) {
                    jobs.put(each.get().offset(), value);
                }
            }
            if (commits) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private List<JsonObject> receive() {
        List<JsonObject> received = records(client.post(path + "/receive?max_records=4&wait_ms=300", JsonObject.of())
                .requireSuccess());
        received.forEach(job -> Violation.unless(
                jobs.containsKey(job.getLong("offset")), "a job of an aborted transaction was delivered", job));
        return received;
    }

    private boolean work(String action) {
        List<JsonObject> received = receive();
        if (!received.isEmpty()) {
            history.add(action + " "
                    + received.stream().map(job -> job.getLong("offset")).toList());
            client.post(
                    path + "/" + action,
                    JsonObject.of(
                            "receipts",
                            received.stream()
                                    .map(job -> job.getString("receipt"))
                                    .toList()));
            if (action.equals("accept")) {
                received.forEach(job -> done.add(job.getLong("offset")));
            }
        }
        return !received.isEmpty();
    }

    /** Redrives in place. A copy would be a new job. */
    private void redrive() {
        List<JsonObject> failed = listFailed().stream()
                .filter(job -> job.getValue("value") != null && job.getLong("offset") >= logStart)
                .toList();
        if (!failed.isEmpty()) {
            history.add("redrive "
                    + failed.stream().map(job -> job.getLong("offset")).toList());
            failed.forEach(job -> listedWithContent.add(job.getLong("offset")));
            client.post(
                            path + "/redrive",
                            JsonObject.of(
                                    "ids",
                                    failed.stream()
                                            .map(job -> job.getString("id"))
                                            .toList()))
                    .requireSuccess();
        }
    }

    private void remove() throws ExecutionException, InterruptedException {
        if (compacted) {
            produce(true);
            Await.passing(Duration.ofMillis(700));
            return;
        }
        logStart += random.nextLong(endOffset - logStart + 1);
        history.add("trim to " + logStart);
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", brokers.bootstrap(), "default.api.timeout.ms", TIMEOUT_MS))) {
            admin.deleteRecords(Map.of(new TopicPartition(name, 0), RecordsToDelete.beforeOffset(logStart)))
                    .all()
                    .get();
        }
    }

    private void deleteAndRestore() {
        history.add("delete and restore");
        client.send("DELETE", "/admin/topics/" + name, "", () -> {});
        Await.until("the topic is restored", QueueClient.PATIENCE, () -> {
            var restored = client.send("POST", "/admin/deleted-topics/" + name + "/restore", "", () -> {});
            return restored.answer().status() < 300
                    || client.get("/admin/topics/" + name).answer().status() == 200;
        });
        awaitTopic();
    }

    private List<JsonObject> listFailed() {
        List<JsonObject> failed = new ArrayList<>();
        for (String from = "0:0"; from != null; ) {
            JsonObject page =
                    client.get(path + "/failed?limit=500&from=" + from).requireSuccess();
            failed.addAll(records(page));
            from = page.getString("next");
        }
        return failed;
    }

    private void drain() {
        history.add("drain");
        Job.Moment progress = client.now();
        while (true) {
            if (work("accept") || client.now().era() != progress.era() || progress.era() % 2 == 1) {
                progress = client.now();
                continue;
            }
            Set<Long> left = new HashSet<>(jobs.keySet());
            left.removeAll(done);
            List<JsonObject> failed = listFailed();
            for (JsonObject job : failed) {
                long offset = job.getLong("offset");
                Violation.unless(jobs.containsKey(offset), "a marker or an aborted record is listed as a job", job);
                if (!listedWithContent.contains(offset)
                        || jobs.getOrDefault(offset, "").equals(job.getValue("value"))) {
                    left.remove(offset);
                }
            }
            if (left.isEmpty()) {
                return;
            }
            Violation.unless(
                    client.now().ms() - progress.ms() < KEEPING_MS,
                    left.stream().anyMatch(listedWithContent::contains)
                            ? "a redriven job has lost its content"
                            : "a removed job is not listed",
                    left + " with these listed: "
                            + failed.stream()
                                    .filter(job -> left.contains(job.getLong("offset")))
                                    .toList());
        }
    }

    private static List<JsonObject> records(JsonObject response) {
        return response.getJsonArray("records").stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    @Override
    public String toString() {
        return name + (compacted ? " compacted" : " trimmed") + "\n  " + String.join("; ", history);
    }
}
