package io.millrace.log.directory;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogPlacementTest {
    private static final int PARTITIONS = 9;
    private static final TopicConfig CONFIG = TopicConfig.of(BrokerConfig.defaults(), Map.of());

    @Test
    void logsThatAreMadeAtOnceAreSpreadOverTheDirectories(@TempDir Path home) throws Exception {
        String dirs = home.resolve("a") + "," + home.resolve("b") + "," + home.resolve("c");
        List<Path> places = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(PARTITIONS);
        try (LogManager logs =
                LogManager.open(BrokerConfig.defaults().with("log.dirs", dirs), topic -> CONFIG, new ManualClock(0))) {
            for (Future<Path> made : threads.invokeAll(creations(logs))) {
                places.add(made.get());
            }
        } finally {
            threads.shutdown();
        }

        assertThat(places.stream()
                        .collect(groupingBy(Path::getParent, counting()))
                        .values())
                .containsExactly(3L, 3L, 3L);
    }

    @Test
    void avoidsADirectoryWhileItIsMissing(@TempDir Path home) throws Exception {
        Path a = home.resolve("a");
        Path b = home.resolve("b");
        try (LogManager logs = LogManager.open(
                BrokerConfig.defaults().with("log.dirs", a + "," + b), topic -> CONFIG, new ManualClock(0))) {
            Files.move(a, home.resolve("elsewhere"));
            assertThat(logs.directories().get(0).offlineReason()).contains(a + " does not exist");
            assertThat(create(logs, 0)).hasParent(b);
            assertThat(create(logs, 1)).hasParent(b);

            Files.move(home.resolve("elsewhere"), a);
            assertThat(create(logs, 2)).hasParent(a);
        }
    }

    private static Path create(LogManager logs, int partition) throws IOException {
        return logs.create(new TopicPartition("orders", partition), new TopicId(1, 2), CONFIG)
                .directory();
    }

    private static List<Callable<Path>> creations(LogManager logs) {
        CyclicBarrier together = new CyclicBarrier(PARTITIONS);
        List<Callable<Path>> creations = new ArrayList<>();
        for (int number = 0; number < PARTITIONS; number++) {
            int partition = number;
            creations.add(() -> {
                together.await();
                return create(logs, partition);
            });
        }
        return creations;
    }
}
