package io.millrace.feature.tiering;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.StoreServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disconnects the client that trims a topic while one partition searches its remote records. */
@Tag("slow")
class AbandonedPurgeTest {
    private static final long FIRST_MS = 1_700_000_000_000L;
    private static final int REMOTE = 0;
    private static final int LOCAL = 1;

    @Test
    void trimsEveryPartition(@TempDir Path directory) throws Exception {
        try (MemoryStore store = new MemoryStore();
                HttpNode node = start(directory, store);
                Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            NewTopic topic = new NewTopic("orders", 2, (short) 1)
                    .configs(Map.of(
                            "remote.storage.enable", "true",
                            "segment.bytes", "1048576",
                            "retention.ms", "-1",
                            "local.retention.bytes", "1"));
            admin.createTopics(List.of(topic)).all().get();
            for (int offset = 0; offset < 8; offset++) {
                producer.send(new ProducerRecord<>("orders", LOCAL, FIRST_MS + offset, "key", "x"))
                        .get();
                producer.send(new ProducerRecord<>("orders", REMOTE, FIRST_MS + offset, "key", "x".repeat(300_000)))
                        .get();
            }
            Await.until("a segment is only remote", () -> offset(admin, REMOTE, OffsetSpec.earliestLocal()) >= 3);
            AtomicBoolean holdsNext = new AtomicBoolean(true);
            Semaphore passes = new Semaphore(0);
            store.forbid((method, key) -> {
                if (method.equals("GET") && key.endsWith(".seg") && holdsNext.getAndSet(false)) {
                    passes.acquireUninterruptibly();
                }
                return false;
            });

            try (Socket client = new Socket(
                    InetAddress.getLoopbackAddress(), node.http().uri().getPort())) {
                String request = "POST /admin/topics/orders/empty?before_ms=" + (FIRST_MS + 2) + " HTTP/1.1\r\nHost: "
                        + node.http().uri().getAuthority() + "\r\nContent-Length: 0\r\n\r\n";
                client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                Await.until("the search waits", passes::hasQueuedThreads);
                Await.until("the other partition is trimmed", () -> offset(admin, LOCAL, OffsetSpec.earliest()) == 2);
            }
            Await.passing(Duration.ofMillis(1_100)); // Every request gets a second, also without its client.
            passes.release();

            Await.until("both are trimmed", () -> offset(admin, REMOTE, OffsetSpec.earliest()) == 2);
        }
    }

    private static HttpNode start(Path directory, MemoryStore store) throws IOException {
        Map<String, String> settings = new HashMap<>(StoreServer.settings("http://127.0.0.1:" + store.port()));
        settings.put("remote.log.manager.task.interval.ms", "100");
        settings.put("log.retention.check.interval.ms", "100");
        return HttpNode.start(
                directory,
                settings.entrySet().stream()
                        .flatMap(setting -> Stream.of(setting.getKey(), setting.getValue()))
                        .toArray(String[]::new));
    }

    private static long offset(Admin admin, int number, OffsetSpec spec) throws Exception {
        TopicPartition partition = new TopicPartition("orders", number);
        return admin.listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }
}
