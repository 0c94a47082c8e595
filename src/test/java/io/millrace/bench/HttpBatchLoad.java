package io.millrace.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares batches over HTTP with a tuned Java producer, on a broker with a 256 MB heap. Both send the same keyed JSON
 * records to six partitions with acks=all. The rates come from the topic's end offsets. Takes an empty directory, the
 * value size in bytes, and the seconds for each of the nine runs.
 */
public final class HttpBatchLoad {
    private static final int PARTITIONS = 6;
    private static final int CONNECTIONS = 5;
    private static final int REQUEST_BYTES = 500_000;

    private final FatJarNode broker;
    private final ClientSession session;
    private final String value;
    private final List<String> keys;
    private final long runNanos;

    private interface Load {
        void send(String topic, long untilNanos) throws Exception;
    }

    private HttpBatchLoad(FatJarNode broker, ClientSession session, int valueBytes, int seconds) {
        this.broker = broker;
        this.session = session;
        this.value = "{\"id\":123456,\"total\":19.90,\"note\":\"" + "x".repeat(valueBytes - 37) + "\"}";
        this.keys = IntStream.range(0, Math.min(5_000, REQUEST_BYTES / valueBytes))
                .mapToObj(number -> "c" + number)
                .toList();
        this.runNanos = TimeUnit.SECONDS.toNanos(seconds);
    }

    public static void main(String[] args) throws Exception {
        try (FatJarNode broker = new FatJarNode(
                Path.of(args[0]), Map.of("deleted.topics.retention.ms", "0", "log.segment.delete.delay.ms", "0"))) {
            broker.setJvmOptions("-Xms256m", "-XX:TieredStopAtLevel=4");
            broker.start();
            try (ClientSession session = new ClientSession(broker)) {
                HttpBatchLoad load =
                        new HttpBatchLoad(broker, session, Integer.parseInt(args[1]), Integer.parseInt(args[2]));
                for (String round : List.of("warm-up", "round 1", "round 2")) {
                    double kafka = load.rate(load::sendKafka);
                    double http = load.rate((topic, until) -> load.sendHttp(topic, until, false));
                    double idempotent = load.rate((topic, until) -> load.sendHttp(topic, until, true));
                    System.out.printf(
                            Locale.ROOT,
                            "%s, records/s: Kafka protocol %,.0f, HTTP %,.0f (%.2f), with Idempotency-Key %,.0f (%.2f)%n",
                            round,
                            kafka,
                            http,
                            http / kafka,
                            idempotent,
                            idempotent / kafka);
                }
            }
        }
    }

    private double rate(Load load) throws Exception {
        String topic = session.topic(PARTITIONS, Map.of());
        long startNanos = System.nanoTime();
        load.send(topic, startNanos + runNanos);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        Map<TopicPartition, OffsetSpec> ends = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(
                        partition -> new TopicPartition(topic, partition), partition -> OffsetSpec.latest()));
        long records = session.admin().listOffsets(ends).all().get().values().stream()
                .mapToLong(end -> end.offset())
                .sum();
        session.admin().deleteTopics(List.of(topic)).all().get();
        return records / seconds;
    }

    private void sendKafka(String topic, long untilNanos) throws Exception {
        byte[] bytes = value.getBytes(UTF_8);
        List<ProducerRecord<byte[], byte[]>> records = keys.stream()
                .map(key -> new ProducerRecord<>(topic, key.getBytes(UTF_8), bytes))
                .toList();
        try (var producer = session.bytesProducer(Map.of("acks", "all", "batch.size", 128 << 10, "linger.ms", 5))) {
            Future<?> last = producer.send(records.get(0));
            while (System.nanoTime() < untilNanos) {
                for (ProducerRecord<byte[], byte[]> record : records) {
                    last = producer.send(record);
                }
            }
            last.get();
        }
    }

    private void sendHttp(String topic, long untilNanos, boolean idempotent) throws Exception {
        URI uri = URI.create(broker.http() + "/api/v1/topics/" + topic + "/batch");
        byte[] body = keys.stream()
                .map(key -> "{\"key\":\"" + key + "\",\"value\":" + value + "}")
                .collect(Collectors.joining(",", "{\"records\":[", "]}"))
                .getBytes(UTF_8);
        ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
        try {
            Callable<Boolean> client = () -> {
                while (System.nanoTime() < untilNanos) {
                    post(uri, body, idempotent);
                }
                return true;
            };
            for (Future<?> result : threads.invokeAll(Collections.nCopies(CONNECTIONS, client))) {
                result.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    /** Throws if the response is an error. */
    private static void post(URI uri, byte[] body, boolean idempotent) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setRequestProperty("Content-Type", "application/json");
        if (idempotent) {
            connection.setRequestProperty("Idempotency-Key", UUID.randomUUID().toString());
        }
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(body.length);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
        try (InputStream in = connection.getInputStream()) {
            in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
