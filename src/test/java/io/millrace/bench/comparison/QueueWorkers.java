package io.millrace.bench.comparison;

import io.millrace.testkit.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Workers that take jobs from a share group and accept them. A producer keeps a backlog, so its work is part of the brokers' CPU
 * time. Immutable.
 */
record QueueWorkers(int workers, int jobsAtATime, Client client) implements Load {
    /** Kafka has no application API, so its workers always use the Java client. */
    enum Client {
        JAVA,
        /** Each receive accepts the jobs of the previous one. */
        HTTP,
        /** Jobs are accepted with a request of their own. */
        HTTP_WITH_ACCEPT
    }

    private static final int JOB_BYTES = 200;
    private static final int BACKLOG = 50_000;
    private static final Pattern RECEIPT = Pattern.compile("\"receipt\":(\"[^\"]+\")");

    @Override
    public int recordBytes() {
        return JOB_BYTES;
    }

    @Override
    public long run(Topic topic, Meter meter) throws IOException, InterruptedException, ExecutionException {
        topic.shareFromEarliest();
        List<URI> brokers = client == Client.JAVA ? List.of() : topic.cluster().http();
        Progress progress = new Progress(meter);
        List<FutureTask<Void>> tasks = new ArrayList<>();
        long sent = 0;
        Map<String, Object> config = Map.of("bootstrap.servers", topic.bootstrap());
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            sent += produce(producer, topic, BACKLOG);
            for (int index = 0; index < workers; index++) {
                int worker = index;
                tasks.add(new FutureTask<>(() -> brokers.isEmpty()
                        ? poll(topic, progress)
                        : receive(brokers.get(worker % brokers.size()), topic, progress)));
                new Thread(tasks.get(index), "worker-" + index).start();
            }
            Await.until(
                    "the workers receive jobs",
                    () -> progress.jobs() > 0 || tasks.stream().anyMatch(FutureTask::isDone));
            meter.connected();
            while (meter.isRunning()) {
                sent += produce(producer, topic, progress.jobs() + BACKLOG - sent);
                Await.passing(Duration.ofMillis(100));
            }
        }
        for (FutureTask<Void> task : tasks) {
            task.get();
        }
        return sent;
    }

    /** A failed send shows in the end offsets, which the meter checks. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private static long produce(KafkaProducer<byte[], byte[]> producer, Topic topic, long jobs) {
        byte[] job = "x".repeat(JOB_BYTES).getBytes(StandardCharsets.US_ASCII);
        for (long index = 0; index < jobs; index++) {
            producer.send(new ProducerRecord<>(topic.name(), job));
        }
        producer.flush();
        return jobs;
    }

    /** Each poll accepts the jobs of the previous one. */
    private @Nullable Void poll(Topic topic, Progress progress) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                topic.bootstrap(),
                "group.id",
                topic.name(),
                "max.poll.records",
                jobsAtATime,
                "share.acquire.mode",
                "record_limit");
        try (var consumer =
                new KafkaShareConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic.name()));
            while (progress.meter.isRunning()) {
                long sentNanos = System.nanoTime();
                progress.add(consumer.poll(Duration.ofSeconds(1)).count(), sentNanos);
            }
        }
        return null;
    }

    private @Nullable Void receive(URI broker, Topic topic, Progress progress) throws IOException {
        String queue = "/api/v1/topics/" + topic.name() + "/queues/" + topic.name();
        List<String> receipts = List.of();
        try (HttpConnection connection = new HttpConnection(broker)) {
            while (progress.meter.isRunning()) {
                long sentNanos = System.nanoTime();
                String response = connection.post(
                        queue + "/receive?wait_ms=1000&max_records=" + jobsAtATime,
                        receipts.isEmpty() ? "" : "{\"accept\":" + receipts + "}");
                if (response.contains("expired_receipts")) {
                    throw new IOException("a job was not accepted: " + response);
                }
                receipts = RECEIPT.matcher(response)
                        .results()
                        .map(match -> match.group(1))
                        .toList();
                int count = receipts.size();
                if (count > 0 && (client == Client.HTTP_WITH_ACCEPT || !progress.meter.isRunning())) {
                    connection.post(queue + "/accept", "{\"receipts\":" + receipts + "}");
                    receipts = List.of();
                }
                progress.add(count, sentNanos);
            }
        }
        return null;
    }

    /** Counts the jobs of all workers. Thread-safe. */
    private static final class Progress {
        private final Meter meter;
        private long jobs;

        Progress(Meter meter) {
            this.meter = meter;
        }

        synchronized void add(int count, long sentNanos) {
            jobs += count;
            if (count > 0) {
                meter.completed(count, sentNanos);
            }
        }

        synchronized long jobs() {
            return jobs;
        }
    }
}
