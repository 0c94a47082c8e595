package io.millrace.feature.backup;

import static io.millrace.feature.backup.Backups.backUp;
import static io.millrace.feature.backup.Backups.createTopic;
import static io.millrace.feature.backup.Backups.failure;
import static io.millrace.feature.backup.Backups.http;
import static io.millrace.feature.backup.Backups.numberedValues;
import static io.millrace.feature.backup.Backups.produce;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.HttpNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CorruptSegmentBackupTest {
    /** A segment holds two of these. */
    private static final int VALUE_BYTES = 400_000;

    private static final int ID_LENGTH = 22;

    @Test
    void backsUpTheValidBatchesAndSucceedsOnceTheErrorsAreFollowed(@TempDir Path home) throws Exception {
        Path data = home.resolve("data");
        Path target = home.resolve("backup");
        try (HttpNode node = HttpNode.start(data)) {
            createTopic(node.bootstrap(), "orders", 1, Map.of("segment.bytes", "1048576"));
            createTopic(node.bootstrap(), "deleted", 1, Map.of());
            produce(node.bootstrap(), "orders", numberedValues(0, 4, VALUE_BYTES));
            produce(node.bootstrap(), "deleted", numberedValues(0, 1, 10));
        }
        Path sealed = corruptLastBatch(data.resolve("orders-0/00000000000000000000.log"));
        Path active = corruptLastBatch(data.resolve("orders-0/00000000000000000002.log"));
        corruptLastBatch(data.resolve("deleted-0/00000000000000000000.log"));

        try (HttpNode node = HttpNode.start(data, "log.retention.check.interval.ms", "50");
                Admin admin = Clients.admin(node.bootstrap())) {
            assertThat(node.http().delete("/admin/topics/deleted").status()).isEqualTo(200);
            createTopic(node.bootstrap(), "deleted", 1, Map.of());
            String error = failure(http(node), target);
            assertThat(error).contains("at offset 0", "DELETE /admin/deleted-topics/TOPIC?id=ID");
            assertThat(error).contains("orders-0 from offset 1 to 1", "orders-0 from offset 3 to 3");
            Path restored = home.resolve("restored");
            assertThat(Backups.restore(0, target, "--data", restored.toString()))
                    .contains("orders-0 from offset 1 to 1");
            try (HttpNode other = HttpNode.start(restored)) {
                assertThat(CommittedReader.read(other.bootstrap(), "orders", 1).stream()
                                .map(String::strip))
                        .containsExactly("0", "2");
            }
            String id = error.substring(error.indexOf("deleted-0.") + "deleted-0.".length())
                    .substring(0, ID_LENGTH);
            assertThat(node.http()
                            .delete("/admin/deleted-topics/deleted?id=" + id)
                            .status())
                    .isEqualTo(200);
            assertThat(admin.listTopics().names().get()).contains("deleted");

            assertThat(failure(http(node), target)).contains("orders-0 at offset 1", "records before offset 2");
            deleteBefore(admin, 2, sealed);

            assertThat(failure(http(node), target)).contains("orders-0 at offset 3", "delete all its records");
            deleteBefore(admin, -1, active);

            backUp(http(node), target);
        }
        Backups.verify(target);
    }

    private static void deleteBefore(Admin admin, long offset, Path segment) throws Exception {
        admin.deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
        Await.until("the segment is deleted", () -> Files.notExists(segment));
    }

    private static Path corruptLastBatch(Path segment) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length - 1] ^= 1;
        return Files.write(segment, bytes);
    }
}
