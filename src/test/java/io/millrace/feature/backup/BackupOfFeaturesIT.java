package io.millrace.feature.backup;

import static io.millrace.feature.backup.Backups.createTopic;
import static io.millrace.feature.backup.Backups.numberedValues;
import static io.millrace.feature.backup.Backups.produce;
import static io.millrace.feature.backup.Backups.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RequiresFeature;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.StoreServer;
import io.millrace.testkit.TableReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of the data that is not in local logs. */
@Tag("slow")
@Tag("long")
@RequiresFeature({"iceberg", "tiering"})
class BackupOfFeaturesIT {
    @Test
    void aTableHasItsRowsAndATieredTopicContinuesFromTheBucket(@TempDir Path home) throws Exception {
        Path target = home.resolve("backup");
        try (StoreServer store = new StoreServer(Files.createDirectories(home.resolve("store")));
                FatJarNode node = new FatJarNode(home, SmallInternalTopics.and(StoreServer.settings(store.url())))) {
            node.set("remote.log.manager.task.interval.ms", "200");
            node.set("log.retention.check.interval.ms", "200");
            store.start();
            node.start();
            createTopic(
                    node.bootstrap(), "tiered", 1, Map.of("remote.storage.enable", "true", "local.retention.ms", "1"));
            createTopic(node.bootstrap(), "rows", 1, Map.of("table.enable", "true", "table.max.lag.ms", "1000"));
            produce(node.bootstrap(), "rows", numberedValues(0, 10, 10));
            upload(node, 0, 10);
            try (TableReader tables = TableReader.start(node.http())) {
                Await.untilAsserted(
                        "the table has its rows",
                        () -> assertThat(tables.rows("rows")).hasSize(10));
            }
            assertThat(run(0, "backup", target.toString(), "--http", node.http()))
                    .contains("does not contain the remote segments of tiered.");
            upload(node, 10, 20);
            String[] bucket = StoreServer.settings(store.url()).entrySet().stream()
                    .flatMap(setting -> Stream.of(setting.getKey(), setting.getValue()))
                    .toArray(String[]::new);
            Path marker = target.resolve("millrace.bucket");
            assertThatThrownBy(() -> HttpNode.start(target, bucket)).hasMessageContaining("delete " + marker);
            Backups.verify(target);
            Files.delete(marker);
            assertThatThrownBy(() -> HttpNode.start(target, bucket))
                    .hasMessageContaining("A running cluster cannot be restored");
            assertThat(target.resolve("millrace.backup/manifest")).exists();
            node.kill();
            for (String key : store.keys()) {
                if (key.contains("/p/")) {
                    Files.setLastModifiedTime(
                            store.object(key), FileTime.fromMillis(System.currentTimeMillis() - 600_000));
                }
            }

            node.set("log.dirs", target.toString());
            node.start();

            produce(node.bootstrap(), "tiered", numberedValues(20, 30, 10));
            assertThat(CommittedReader.read(node.bootstrap(), "tiered", 1)).isEqualTo(numberedValues(0, 30, 10));
            try (TableReader tables = TableReader.start(node.http())) {
                Await.untilAsserted(
                        "the table has its rows",
                        () -> assertThat(tables.rows("rows")).hasSize(10));
            }
        }
    }

    private static void upload(FatJarNode node, int from, int toExclusive) throws Exception {
        produce(node.bootstrap(), "tiered", numberedValues(from, toExclusive, 10));
        Await.until(
                "the records are only in the bucket",
                () -> List.of(node.logDir()
                                .resolve("tiered-0")
                                .toFile()
                                .list((directory, name) -> name.endsWith(".log")))
                        .equals(List.of("000000000000000000" + toExclusive + ".log")));
    }
}
