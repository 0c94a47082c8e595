package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.LogFixture;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.ReferenceKafka;
import io.millrace.testkit.Rounds;
import io.millrace.testkit.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Kafka that was configured, restarted and used like a real one is taken over, and has its directories back later: clients find
 * the same each time and go on.
 */
@Tag("fault")
@Tag("long")
class KafkaTakeoverIT {
    /** Kafka's runs up to the first takeover. */
    private static final int LIVES = Rounds.of("millrace.it.takeover.lives", 2, 3);

    private static final String MADE_HERE = "made-here";
    private static final List<String> GROUPS = List.of(KafkaPast.CLASSIC_GROUP, KafkaPast.CONSUMER_GROUP);

    private final Path home;
    private final Path past;

    KafkaTakeoverIT(@TempDir Path home, @TempDir Path past) {
        this.home = home;
        this.past = past;
    }

    @Test
    void everythingGoesOnHereAndBackInKafka() throws Exception {
        try (ReferenceKafka kafka = KafkaPast.kafka(home);
                FatJarNode node = new FatJarNode(
                        home,
                        Map.of(
                                "metadata.log.dir", KafkaPast.metadataDir(home).toString(),
                                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                                "super.users", "User:ANONYMOUS",
                                "log.retention.check.interval.ms", "200",
                                "group.initial.rebalance.delay.ms", "0"))) {
            for (int life = 1; life < LIVES; life++) {
                kafka.start();
                try (ClientSession session = new ClientSession(kafka)) {
                    if (life == 1) {
                        KafkaPast.settle(session);
                    }
                    KafkaPast.live(session);
                }
                kafka.terminate(ClientSession.PATIENCE);
            }
            LogFixture.copyTree(home, past);
            takeOverAndGiveBack(kafka, node, false);
            for (Path directory : List.of(kafka.logDir(), KafkaPast.metadataDir(home))) {
                Files.move(directory, directory.resolveSibling(directory.getFileName() + "-of-the-first"));
                LogFixture.copyTree(past.resolve(home.relativize(directory)), directory);
            }
            node.set("log.wal.bytes", "0"); // Kafka rejects a directory in which a crash has left a write-ahead log.
            takeOverAndGiveBack(kafka, node, true);
        }
    }

    private static void takeOverAndGiveBack(ReferenceKafka kafka, FatJarNode node, boolean killed) throws Exception {
        kafka.start();
        Map<String, Object> left = live(kafka);
        end(kafka, killed);

        node.start();
        Map<String, Object> leftHere = goOn(node, left);
        makeTopicThatKafkaDoesNotKnow(node);
        end(node, killed);

        kafka.start();
        Map<String, Object> leftAgain = goOn(kafka, leftHere);
        end(kafka, killed);

        node.start();
        try (ClientSession session = new ClientSession(node)) {
            assertThat(Inventory.of(session, KafkaPast.TOPICS, GROUPS)).isEqualTo(leftAgain);
            assertThat(session.read(MADE_HERE, 0, 1)).hasSize(1);
        }
        end(node, killed);
    }

    private static void makeTopicThatKafkaDoesNotKnow(TestBroker node) throws Exception {
        try (ClientSession session = new ClientSession(node)) {
            session.create(MADE_HERE, 1, Map.of());
            session.fill(MADE_HERE, 1);
        }
    }

    private static void end(TestBroker broker, boolean killed) throws InterruptedException {
        if (killed) {
            broker.kill();
        } else {
            broker.terminate(ClientSession.PATIENCE);
        }
    }

    /** Finds what was left, goes on with it, and tells what it leaves. */
    private static Map<String, Object> goOn(TestBroker broker, Map<String, Object> left) throws Exception {
        try (ClientSession session = new ClientSession(broker)) {
            assertThat(Inventory.of(session, KafkaPast.TOPICS, GROUPS)).isEqualTo(left);
            KafkaPast.takeUp(session);
        }
        return live(broker);
    }

    private static Map<String, Object> live(TestBroker broker) throws Exception {
        try (ClientSession session = new ClientSession(broker)) {
            Set<Long> used = Inventory.producerIds(session, KafkaPast.TOPICS);
            KafkaPast.live(session);
            Set<Long> fresh = new HashSet<>(Inventory.producerIds(session, KafkaPast.TOPICS));
            fresh.removeAll(used);
            assertThat(fresh).as("ids that no producer had").isNotEmpty();
            if (broker instanceof FatJarNode) {
                assertThat(fresh).allMatch(id -> id > Collections.max(used));
            }
            KafkaPast.awaitCompaction(session);
            KafkaPast.leaveOpen(session);
            return Inventory.of(session, KafkaPast.TOPICS, GROUPS);
        }
    }
}
