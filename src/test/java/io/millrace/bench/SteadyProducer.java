package io.millrace.bench;

import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * 500 records of 1 KB a second, and how long each takes to be acknowledged and to come to a reader at the end of the log. A process of its
 * own: pauses of whoever else measures would be taken for those of the broker. Owned by one thread.
 */
public final class SteadyProducer implements AutoCloseable {
    /** In front of a command whose parent runs only while nobody else wants to: it runs as others do. */
    public static final List<String> NOT_IDLE = List.of("chrt", "--other", "0");

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long PAUSE_NANOS = 2_000_000;

    private static final String READ = "read:";

    /** The client's own 5 ms are half of what a record takes, and hide as much of what others add. */
    private static final String LINGER = "millrace.bench.linger.ms";

    private static final int LINGER_MS = Integer.getInteger(LINGER, 5);

    private final ChildProcess process;

    /** How long records took. Immutable. */
    public record Latency(double p50Ms, double p99Ms, long acknowledged) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "p50 %.2f ms, p99 %.2f ms of %d", p50Ms, p99Ms, acknowledged);
        }
    }

    public SteadyProducer(String bootstrap, String topic) throws IOException {
        List<String> command = new ArrayList<>(NOT_IDLE);
        command.addAll(List.of(
                ChildProcess.java(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-D" + LINGER + "=" + LINGER_MS,
                "-cp",
                System.getProperty("java.class.path"),
                SteadyProducer.class.getName(),
                bootstrap,
                topic));
        process = ChildProcess.start("steady producer", command);
    }

    /** What it does from now on counts for this; whoever measures in turns learns how others of that machine were, too. */
    public void during(String what) throws IOException {
        process.say(what);
    }

    /** What it was during all times of a name. */
    public Latency latency(String what) throws IOException, InterruptedException {
        String answer = what + "=" + System.nanoTime();
        process.say("?" + answer);
        String[] said =
                process.awaitLine(line -> line.startsWith(answer), PATIENCE).split(" ", -1);
        return new Latency(Double.parseDouble(said[1]), Double.parseDouble(said[2]), Long.parseLong(said[3]));
    }

    /** The same until the reader had them. */
    public Latency readLatency(String what) throws IOException, InterruptedException {
        return latency(READ + what);
    }

    @Override
    public void close() {
        process.close();
    }

    public static void main(String[] args) throws IOException {
        Map<String, ConcurrentLinkedQueue<Long>> nanos = new ConcurrentHashMap<>();
        AtomicReference<String> now = new AtomicReference<>("");
        Thread sender = new Thread(() -> send(args[0], args[1], now, nanos), "sender");
        sender.setDaemon(true);
        sender.start();
        Thread reader = new Thread(() -> read(args[0], args[1], now, nanos), "reader");
        reader.setDaemon(true);
        reader.start();
        BufferedReader said = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = said.readLine(); line != null; line = said.readLine()) {
            if (line.startsWith("?")) {
                String answer = line.substring(1);
                List<Long> taken = new ArrayList<>(
                        nanos.getOrDefault(answer.substring(0, answer.indexOf('=')), new ConcurrentLinkedQueue<>()));
                taken.sort(null);
                System.out.println(answer + " " + share(taken, 0.5) + " " + share(taken, 0.99) + " " + taken.size());
            } else {
                now.set(line);
            }
        }
    }

    private static void send(
            String bootstrap,
            String topic,
            AtomicReference<String> now,
            Map<String, ConcurrentLinkedQueue<Long>> nanos) {
        try (KafkaProducer<byte[], byte[]> producer =
                Clients.bytesProducer(bootstrap, Map.of("linger.ms", LINGER_MS))) {
            while (true) {
                long sentNanos = System.nanoTime();
                ConcurrentLinkedQueue<Long> taken =
                        nanos.computeIfAbsent(now.get(), first -> new ConcurrentLinkedQueue<>());
                var unused = producer.send(
                        new ProducerRecord<>(
                                topic,
                                0,
                                null,
                                ByteBuffer.allocate(1_000).putLong(sentNanos).array()),
                        (metadata, failure) -> taken.add(System.nanoTime() - sentNanos));
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private static void read(
            String bootstrap,
            String topic,
            AtomicReference<String> now,
            Map<String, ConcurrentLinkedQueue<Long>> nanos) {
        try (KafkaConsumer<byte[], byte[]> consumer = Clients.bytesConsumer(bootstrap, Map.of())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToEnd(consumer.assignment());
            while (true) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(PATIENCE)) {
                    nanos.computeIfAbsent(READ + now.get(), first -> new ConcurrentLinkedQueue<>())
                            .add(System.nanoTime()
                                    - ByteBuffer.wrap(record.value()).getLong());
                }
            }
        }
    }

    private static double share(List<Long> sorted, double part) {
        return sorted.isEmpty() ? Double.NaN : sorted.get((int) (sorted.size() * part)) / 1e6;
    }
}
