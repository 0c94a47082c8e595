package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody makes room on a disk that is full to the last byte. */
@Tag("fault")
@Tag("root")
class MakeRoomIT {
    private static final int RECORDS = 400;
    private static final long MOST_OF_THEM_BYTES = 15L << 20;

    @Test
    void deletingRecordsFreesTheDiskAndOutlivesACrash(@TempDir Path home) throws Exception {
        SmallDisk disk = SmallDisk.mount(Files.createDirectory(home.resolve("small")), 64);
        FatJarNode node = new FatJarNode(
                home, Map.of("log.dirs", disk.root().resolve("data").toString()));
        try {
            node.start();
            try (ClientSession session = new ClientSession(node)) {
                session.create("orders", 2, Map.of());
                KafkaProducer<String, String> producer = session.producer(Map.of("acks", "all"));
                ClientSession.send(
                        producer,
                        IntStream.range(0, RECORDS)
                                .mapToObj(i -> new ProducerRecord<>("orders", i % 2, null, "x".repeat(50_000))));
                disk.fillUp();
                node.process().kill(); // What somebody tries first.
                node.start();

                var emptied = new HttpProbe(node.http()).post("/admin/topics/orders/empty", "");

                assertThat(emptied.body())
                        .as(node.process().story())
                        .contains("\"records\":" + RECORDS)
                        .doesNotContain("error_code");
                Await.until("the room is there", () -> disk.root().toFile().getUsableSpace() > MOST_OF_THEM_BYTES);
                node.process().kill();
                node.start();
                producer.send(new ProducerRecord<>("orders", 0, null, "new")).get();
                assertThat(offset(session, OffsetSpec.earliest())).isEqualTo(RECORDS / 2);
                assertThat(session.read("orders", RECORDS / 2, 1).get(0).value())
                        .isEqualTo("new");
            }
        } finally {
            node.close();
            disk.close();
        }
    }

    private static long offset(ClientSession session, OffsetSpec which) throws Exception {
        TopicPartition partition = new TopicPartition("orders", 0);
        return session.admin()
                .listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }
}
