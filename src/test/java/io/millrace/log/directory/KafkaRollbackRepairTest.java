package io.millrace.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.log.file.PartitionMetadataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaRollbackRepairTest {
    private static final String SUFFIX = ".0123456789abcdef0123456789abcdef-stray";
    private static final TopicId ORDERS = new TopicId(1, 1);

    private final Path home;

    KafkaRollbackRepairTest(@TempDir Path home) {
        this.home = home;
    }

    @Test
    void bringsBackPartitionsOfKnownTopicsWhereNothingTookTheirPlace() throws IOException {
        stray("orders-0", ORDERS);
        stray("orders-11", ORDERS);
        stray("unknown-0", new TopicId(2, 2));
        Files.createDirectory(home.resolve("orders-0"));

        List<Path> back =
                KafkaRollbackRepair.restoreStrays(List.of(home, home.resolve("missing")), Map.of(ORDERS, "orders"));

        assertThat(back).containsExactly(home.resolve("orders-11"));
        assertThat(home.resolve("orders-11")).isNotEmptyDirectory();
        assertThat(home.resolve("orders-0" + SUFFIX)).exists();
        assertThat(home.resolve("unknown-0" + SUFFIX)).exists();
    }

    @Test
    void forgetsTheEpochsOfPartitionsAndOfNothingElse() throws IOException {
        Path epochs = Files.createDirectory(home.resolve("orders-0")).resolve("leader-epoch-checkpoint");
        Path elsewhere = Files.createDirectory(home.resolve("notes")).resolve("leader-epoch-checkpoint");
        Path kafkas =
                Files.createDirectory(home.resolve("__cluster_metadata-0")).resolve("leader-epoch-checkpoint");
        Files.writeString(kafkas, "");
        Files.writeString(epochs, "");
        Files.writeString(elsewhere, "");
        Files.writeString(home.resolve("backup-1"), "a file of somebody");

        KafkaRollbackRepair.deleteEpochCheckpoints(List.of(home));

        assertThat(epochs).doesNotExist();
        assertThat(elsewhere).exists();
        assertThat(kafkas).exists();
    }

    private void stray(String partition, TopicId topic) throws IOException {
        PartitionMetadataFile.write(Files.createDirectory(home.resolve(partition + SUFFIX)), topic);
    }
}
