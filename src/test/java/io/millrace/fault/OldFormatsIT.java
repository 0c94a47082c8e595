package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.OldFormats;
import io.millrace.testkit.ReferenceKafka;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.TestBroker;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records in the formats of before Kafka 0.11, in the directory of a present Kafka: clients see the same of them here and there. */
@Tag("fault")
@Tag("long")
class OldFormatsIT {
    private static final TopicPartition OLD = new TopicPartition("old", 0);
    private static final long FIRST_MS = 1_400_000_000_000L;
    private static final long STEP_MS = 5_000;

    @Test
    void servesThemAsKafkaDoesAndKafkaCanHaveThemBack(@TempDir Path home) throws Exception {
        try (ReferenceKafka kafka = KafkaPast.quicklyRestarting(home, Map.of())) {
            kafka.start();
            try (ClientSession session = new ClientSession(kafka)) {
                session.create(OLD.topic(), 1, Map.of("retention.ms", "-1"));
                session.fill(OLD.topic(), 1); // Has the partition's files made, which are filled otherwise then.
            }
            kafka.kill();
            int count = fill(kafka.logDir().resolve(OLD.toString()));
            kafka.start();
            List<String> expected = contentOf(kafka, count);
            kafka.kill();

            List<String> served;
            try (FatJarNode node = new FatJarNode(home, Map.of())) {
                node.start();
                served = contentOf(node, count);
                assertThat(node.terminate(ClientSession.PATIENCE)).isZero();
            }
            kafka.start();

            assertThat(served).isEqualTo(expected);
            assertThat(contentOf(kafka, count)).isEqualTo(expected);
        }
    }

    /** One segment of format 0, and one that begins in format 1 and goes on in format 2. */
    private static int fill(Path partition) throws Exception {
        OldFormats first = new OldFormats(Seeds.random("OldFormatsIT", 0), 0, FIRST_MS);
        for (int i = 0; i < 15; i++) {
            first.append(0, false);
        }
        OldFormats second = new OldFormats(Seeds.random("OldFormatsIT", 1), first.nextOffset(), FIRST_MS);
        for (int i = 0; i < 30; i++) {
            second.append(i < 20 ? 1 : 2, false);
        }
        for (String index : List.of(".index", ".timeindex")) {
            Files.deleteIfExists(partition.resolve("00000000000000000000" + index));
        }
        Path withoutTimestamps = partition.resolve("00000000000000000000.log");
        Files.write(withoutTimestamps, first.bytes());
        // Kafka takes the file's time for that of its records, and looks no further when it is late enough.
        Files.setLastModifiedTime(withoutTimestamps, FileTime.fromMillis(FIRST_MS - 10 * STEP_MS));
        Files.write(partition.resolve(String.format(Locale.ROOT, "%020d.log", first.nextOffset())), second.bytes());
        return (int) second.nextOffset();
    }

    private static List<String> contentOf(TestBroker broker, int count) {
        List<String> content = new ArrayList<>();
        try (ClientSession session = new ClientSession(broker)) {
            KafkaConsumer<byte[], byte[]> consumer = session.bytesConsumer(Map.of());
            consumer.assign(List.of(OLD));
            consumer.seekToBeginning(List.of(OLD));
            for (ConsumerRecord<byte[], byte[]> record : ClientSession.poll(consumer, count)) {
                content.add(record.offset() + " " + record.timestamp() + " " + text(record.key()) + " "
                        + text(record.value()));
            }
            content.add("end " + consumer.endOffsets(List.of(OLD)));
            for (long ms = FIRST_MS - STEP_MS; ms < FIRST_MS + 10 * STEP_MS; ms += STEP_MS) {
                var found = consumer.offsetsForTimes(Map.of(OLD, ms)).get(OLD);
                content.add(ms + " at " + (found == null ? "none" : found.offset() + " " + found.timestamp()));
            }
        }
        return content;
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "null" : "'" + new String(bytes, StandardCharsets.ISO_8859_1) + "'";
    }
}
