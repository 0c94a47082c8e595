package io.millrace.interop.health;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Clients;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;

/** The unmodified clients of a {@link Scenario}. {@code workMs} is the processing time of one record. */
record ScenarioClients(String bootstrap, String name, Path home) {
    private static final Duration POLL = Duration.ofSeconds(1);

    void subscribe(String protocol, long workMs) throws InterruptedException {
        try (var consumer = consumer(protocol, true)) {
            consumer.subscribe(List.of(name));
            while (true) {
                Thread.sleep(workMs * consumer.poll(POLL).count());
            }
        }
    }

    /** Stops consuming some partitions after its first records, and keeps committing all of them. */
    void pause(Set<Integer> partitions) {
        try (var consumer = consumer("consumer", true)) {
            consumer.subscribe(List.of(name));
            while (true) {
                consumer.pause(consumer.poll(POLL).partitions().stream()
                        .filter(each -> partitions.contains(each.partition()))
                        .toList());
            }
        }
    }

    void consumeAndLeave() {
        try (var consumer = consumer("classic", true)) {
            consumer.subscribe(List.of(name));
            Await.until("records are consumed", () -> !consumer.poll(POLL).isEmpty());
        }
    }

    /** Assigns its own partitions and commits at checkpoints, as Flink does. */
    void assign(long checkpointMs, int checkpoints) {
        try (var consumer = consumer("classic", false)) {
            consumer.assign(IntStream.range(0, Scenario.PARTITIONS)
                    .mapToObj(index -> new TopicPartition(name, index))
                    .toList());
            long dueMs = 0;
            for (int done = 0; done < checkpoints; ) {
                if (!consumer.poll(POLL).isEmpty() && System.currentTimeMillis() >= dueMs) {
                    consumer.commitSync();
                    dueMs = System.currentTimeMillis() + checkpointMs;
                    done++;
                }
            }
        }
    }

    /** librdkafka commits nothing for a partition from which it has received no record. */
    void kcatFromLatest() throws IOException, InterruptedException {
        try (ChildProcess kcat = ChildProcess.start("kcat", List.of("kcat", "-b", bootstrap, "-G", name, name))) {
            kcat.awaitExit(Duration.ofDays(1));
            throw new IOException(kcat.story());
        }
    }

    void share(long workMs, int records) throws InterruptedException {
        try (var consumer = Clients.shareConsumer(bootstrap, Map.of("group.id", name, "max.poll.records", 20))) {
            consumer.subscribe(List.of(name));
            for (int done = 0; done < records; ) {
                int count = consumer.poll(POLL).count();
                Thread.sleep(workMs * count);
                done += count;
            }
        }
    }

    /** The application runs on its own threads until the JVM exits. */
    void streams(long workMs) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(name, Consumed.with(Serdes.String(), Serdes.String()))
                .foreach((key, value) -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(workMs)));
        Properties config = new Properties();
        config.putAll(Map.of(
                "application.id",
                name,
                "bootstrap.servers",
                bootstrap,
                "group.protocol",
                "streams",
                "state.dir",
                home.resolve(name).toString()));
        new KafkaStreams(builder.build(), config).start();
    }

    private KafkaConsumer<String, String> consumer(String protocol, boolean autoCommit) {
        return Clients.consumer(
                bootstrap,
                Map.of(
                        "group.id",
                        name,
                        "group.protocol",
                        protocol,
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        autoCommit,
                        "max.poll.records",
                        50));
    }
}
