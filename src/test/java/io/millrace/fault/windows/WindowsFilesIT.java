package io.millrace.fault.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar, with {@link WindowsLikeProvider} as its file system and without the native transport. */
@Tag("fault")
class WindowsFilesIT {
    @Test
    void deletesMovesAndCompactsLogsAndRecoversFromAKill(@TempDir Path home) throws Exception {
        Path first = home.resolve("first");
        Path second = home.resolve("second");
        Map<String, String> configs = Map.of(
                "node.id", "1",
                "log.dirs", first + "," + second,
                "log.cleaner.backoff.ms", "50",
                "log.segment.delete.delay.ms", "0");
        try (FatJarNode broker = new FatJarNode(home, configs)) {
            broker.setJvmOptions(
                    "-Xbootclasspath/a:" + Path.of("target", "test-classes").toAbsolutePath(),
                    "-Djava.nio.file.spi.DefaultFileSystemProvider=" + WindowsLikeProvider.class.getName(),
                    "-Dio.netty.transport.noNative=true");
            broker.start();
            try (Admin admin = Clients.admin(broker.bootstrap())) {
                recreate(broker, admin);
                move(admin, Files.exists(first.resolve("orders-0")) ? second : first);
                produce(broker, "orders", "moved");
                compact(broker, admin);
            }
            assertThat(broker.story()).doesNotContain("ERROR", "Exception", "denied");

            broker.kill();
            broker.start();

            assertThat(read(broker, "orders")).containsExactly("recreated", "moved");
            assertThat(read(broker, "compacted")).contains("new").doesNotContain("old");
            assertThat(broker.process().terminate(Await.PATIENCE)).isZero();
            assertThat(broker.story()).doesNotContain("ERROR", "Exception", "denied");
        }
    }

    private static void recreate(FatJarNode broker, Admin admin) throws Exception {
        List<NewTopic> orders = List.of(new NewTopic("orders", 1, (short) 1));
        admin.createTopics(orders).all().get();
        produce(broker, "orders", "deleted");
        admin.deleteTopics(List.of("orders")).all().get();
        admin.createTopics(orders).all().get();
        produce(broker, "orders", "recreated");
    }

    private static void move(Admin admin, Path target) throws Exception {
        admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica("orders", 0, 1), target.toString()))
                .all()
                .get();
        Await.until("the log has moved", () -> Files.exists(target.resolve("orders-0")));
    }

    private static void compact(FatJarNode broker, Admin admin) throws Exception {
        Map<String, String> configs =
                Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0");
        admin.createTopics(List.of(new NewTopic("compacted", 1, (short) 1).configs(configs)))
                .all()
                .get();
        produce(broker, "compacted", "old");
        Await.until("the log is compacted", () -> {
            produce(broker, "compacted", "new");
            return !read(broker, "compacted").contains("old");
        });
    }

    private static void produce(FatJarNode broker, String topic, String value) throws Exception {
        try (var producer = Clients.producer(broker.bootstrap(), Map.of())) {
            producer.send(new ProducerRecord<>(topic, "key", value)).get();
        }
    }

    private static List<String> read(FatJarNode broker, String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<String> values = new ArrayList<>();
        try (var consumer = Clients.consumer(
                broker.bootstrap(), Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 10))) {
            consumer.assign(List.of(partition));
            Await.until(topic + " is read", () -> {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
                return consumer.currentLag(partition).orElse(1) == 0;
            });
        }
        return values;
    }
}
