package io.millrace.feature.tiering.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.feature.tiering.FaultyStore;
import io.millrace.feature.tiering.MemoryStore;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.StoreServer;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that tiers with the credentials of a role. */
@Tag("slow")
class WebIdentityIT {
    private final Vertx vertx = Vertx.vertx();
    private final MockIssuers issuers = new MockIssuers(vertx, SystemClock.INSTANCE);
    private final MemoryStore memory = new MemoryStore();
    private final FaultyStore store = new FaultyStore(memory.port());

    @AfterEach
    void stop() {
        store.close();
        memory.close();
        vertx.close().await();
    }

    @Test
    void keepsSegmentsWhileTheRoleIsDeniedAndUploadsThemAfterwards(@TempDir Path home) throws Exception {
        store.hang(request -> !issuers.isValid(String.valueOf(request.getHeader("x-amz-security-token"))));
        issuers.respond(403, "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>");
        try (FatJarNode node = new FatJarNode(home, settings(home))) {
            node.start();
            fillSegments(node);
            Await.until("the cause is logged", () -> output(node).contains("AccessDenied"));
            Path first = node.logDir().resolve("orders-0/00000000000000000000.log");
            assertThat(first).exists();
            assertThat(memory.keys()).isEmpty();

            issuers.fault(null);

            Await.until("the segment has left the disk", () -> !Files.exists(first));
            assertThat(memory.keys()).anyMatch(key -> key.endsWith(".manifest"));
            assertThat(output(node)).doesNotContain("hush");
        }
    }

    private static String output(FatJarNode node) {
        return node.process().stdout() + node.process().stderr();
    }

    private Map<String, String> settings(Path home) throws IOException {
        return Map.of(
                "remote.log.storage.system.enable",
                "true",
                "remote.store.bucket",
                StoreServer.BUCKET,
                "remote.store.endpoint",
                store.url(),
                "remote.store.credentials.endpoint",
                issuers.url(),
                "remote.store.role.arn",
                MockIssuers.ROLE,
                "remote.store.web.identity.token.file",
                Files.writeString(home.resolve("token"), issuers.token()).toString(),
                "remote.log.manager.task.interval.ms",
                "200",
                "log.retention.check.interval.ms",
                "200");
    }

    private static void fillSegments(FatJarNode node) throws Exception {
        Map<String, String> configs =
                Map.of("remote.storage.enable", "true", "local.retention.ms", "1", "segment.bytes", "1048576");
        try (Admin admin = Clients.admin(node.bootstrap());
                KafkaProducer<String, String> producer = Clients.producer(node.bootstrap(), Map.of())) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1).configs(configs)))
                    .all()
                    .get();
            for (int record = 0; record < 2; record++) {
                producer.send(new ProducerRecord<>("orders", "x".repeat(600_000)))
                        .get();
            }
        }
    }
}
