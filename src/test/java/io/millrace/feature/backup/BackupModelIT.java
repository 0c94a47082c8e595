package io.millrace.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.LogFixture;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.InProcessCommand;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.SmallInternalTopics;
import io.millrace.testkit.TestFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Repeats one backup under transactions, compaction, retention and kills. After each, a copy of it must start with the state of one instant. */
@Tag("slow")
@Tag("fault")
class BackupModelIT {
    private static final int BACKUPS = Rounds.of("millrace.backups", 5, 100);
    static final Map<String, Map<String, String>> CONFIGS = Map.of(
            "events", Map.of("internal.segment.bytes", "65536"),
            "compacted",
                    Map.of(
                            "internal.segment.bytes",
                            "2048",
                            "cleanup.policy",
                            "compact",
                            "min.cleanable.dirty.ratio",
                            "0.01"),
            "expiring", Map.of("internal.segment.bytes", "2048", "retention.bytes", "4096"));

    private enum Kill {
        NONE,
        BROKER,
        COMMAND
    }

    private final Path home;
    private final Path target;
    private final Random random = Seeds.random("BackupModelIT", 0);

    BackupModelIT(@TempDir Path home) {
        this.home = home;
        this.target = home.resolve("backup");
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void everyBackupStartsWithTheStateOfOneInstant() throws Exception {
        try (FatJarNode node = new FatJarNode(
                home,
                SmallInternalTopics.and(Map.of(
                        "log.dirs",
                        home.resolve("a") + "," + home.resolve("b"),
                        "log.cleaner.backoff.ms",
                        "50",
                        "log.retention.check.interval.ms",
                        "50",
                        "log.retention.reader.grace.ms",
                        "0",
                        "log.segment.delete.delay.ms",
                        "0")))) {
            node.start();
            for (String topic : Workload.TOPICS) {
                Backups.createTopic(
                        node.bootstrap(), topic, Workload.PARTITIONS, CONFIGS.getOrDefault(topic, Map.of()));
            }
            Connection connection = Connection.plain(node.bootstrap(), node.http());
            try (Workload first = new Workload(connection, "first", true, random.nextLong());
                    Workload second = new Workload(connection, "second", true, random.nextLong());
                    Workload plain = new Workload(connection, "plain", false, random.nextLong())) {
                repeat(node, List.of(first, second, plain));
            }
        }
    }

    private void repeat(FatJarNode node, List<Workload> clients) throws Exception {
        List<Integer> atLeast = List.of();
        Map<String, Integer> outcomes = new TreeMap<>();
        for (int round = 0, completed = 0; completed < BACKUPS; round++) {
            Kill kill = round % 10 == 2 ? Kill.BROKER : round % 10 == 4 ? Kill.COMMAND : Kill.NONE;
            clients.forEach(Workload::start);
            clients.get(0).awaitSteps(1 + random.nextInt(4));
            List<Integer> done =
                    clients.stream().map(client -> client.steps().size()).toList();

            boolean complete = backUp(node, kill);

            for (Workload client : clients) {
                client.stop();
            }
            atLeast = complete ? done : atLeast;
            completed += complete ? 1 : 0;
            outcomes.merge(kill + (complete ? " completed" : " interrupted"), 1, Integer::sum);
            check(clients, atLeast);
            System.out.println("Backups by kill: " + outcomes + ", steps: " + done);
        }
    }

    private boolean backUp(FatJarNode node, Kill kill) throws Exception {
        if (kill == Kill.NONE) {
            Backups.backUp(node.http(), target);
            return true;
        }
        String[] arguments = {"backup", target.toString(), "--http", node.http()};
        try (ChildProcess command =
                kill == Kill.COMMAND ? FatJarNode.run(home, arguments) : InProcessCommand.run(arguments)) {
            // One of the first files that each backup stages, or one of the last.
            Path staged = target.resolve("millrace.backup/staging")
                    .resolve(random.nextBoolean() ? "compacted-0" : "millrace-last-backup");
            while (command.isAlive() && !Files.exists(staged)) {
                LockSupport.parkNanos(100_000);
            }
            if (kill == Kill.COMMAND) {
                command.kill();
            } else {
                node.kill();
                node.start();
            }
            return command.awaitExit(Await.PATIENCE) == 0;
        }
    }

    private void check(List<Workload> clients, List<Integer> atLeast) throws Exception {
        Backups.verify(target);
        Path copy = home.resolve("restored");
        LogFixture.copyTree(target, copy);
        try (HttpNode restored = HttpNode.start(copy)) {
            new RestoredState(Backups.connectionTo(restored), clients).check(atLeast, CONFIGS);
        }
        assertThat(copy.toFile().list()).noneMatch(name -> name.endsWith("-stray"));
        TestFiles.removeTree(copy);
    }
}
