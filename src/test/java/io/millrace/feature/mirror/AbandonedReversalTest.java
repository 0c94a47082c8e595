package io.millrace.feature.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disconnects the client that reverses a link while a group coordinator holds up the request. */
@Tag("slow")
class AbandonedReversalTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    /** Holds a group coordinator once, when a method of its shard reads the time. */
    private static final class CoordinatorGate implements Clock {
        private final String method;
        private final AtomicBoolean holdsNext = new AtomicBoolean();
        private final Semaphore passes = new Semaphore(0);

        CoordinatorGate(String method) {
            this.method = method;
        }

        @Override
        public long nowMs() {
            pass();
            return SystemClock.INSTANCE.nowMs();
        }

        @Override
        public long nowNanos() {
            pass();
            return SystemClock.INSTANCE.nowNanos();
        }

        private void pass() {
            if (holdsNext.get() && isInMethod() && holdsNext.getAndSet(false)) {
                passes.acquireUninterruptibly();
            }
        }

        private boolean isInMethod() {
            return StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getClassName().endsWith(".LoadedShard")
                                    && frame.getMethodName().equals(method)));
        }
    }

    @Test
    void changesNothingUntilItHasVerifiedTheLogsAndThenFinishes(@TempDir Path dir) throws Exception {
        Path audit = dir.resolve("audit.json");
        CoordinatorGate sourceReads = new CoordinatorGate("serve");
        CoordinatorGate localWrites = new CoordinatorGate("deadlineNanos");
        try (HttpNode east = HttpNode.start(localWrites, dir.resolve("east"), "audit.file", audit.toString());
                HttpNode west = HttpNode.start(sourceReads, dir.resolve("west"));
                Admin eastAdmin = Admin.create(Map.<String, Object>of("bootstrap.servers", east.bootstrap()));
                Admin westAdmin = Admin.create(Map.<String, Object>of("bootstrap.servers", west.bootstrap()))) {
            east.http().createTopic("orders", 1);
            east.http().produceNumbers("orders", 0, 10);
            assertThat(west.http().post("/admin/mirrors", link(east, false)).status())
                    .isEqualTo(200);
            Await.until(
                    "the records are mirrored",
                    () -> west.http()
                            .get("/topics/orders/partitions/0/offsets")
                            .body()
                            .contains("\"end_offset\":10"));
            assertThat(west.http()
                            .post("/admin/mirrors/other/promote", "{\"now\":true}")
                            .status())
                    .isEqualTo(200);
            east.http().produceNumbers("orders", 10, 13);
            commit(eastAdmin, 13);
            commit(westAdmin, 7);

            abandon(east, link(west, true), sourceReads); // The plan lists the groups before the verification.

            Await.until("the request has ended", () -> Files.readString(audit).contains("\"Failure\""));
            assertThat(Files.readString(audit)).contains("ILLEGAL_STATE");
            assertThat(east.http().get("/admin/mirrors/other").status()).isEqualTo(404);
            assertThat(committed(eastAdmin)).isEqualTo(13);

            abandon(east, link(west, true), localWrites);

            Await.until("the offset is replaced", () -> committed(eastAdmin) == 7);
            Await.until(
                    "the topic is a mirror",
                    () -> east.http()
                            .get("/topics/orders/partitions/0/offsets")
                            .body()
                            .contains("\"end_offset\":10"));
        }
    }

    private static String link(HttpNode source, boolean existing) {
        return new JsonObject()
                .put("name", "other")
                .put("source", new JsonObject().put("bootstrap.servers", source.bootstrap()))
                .put("existing", existing)
                .encode();
    }

    private static void commit(Admin admin, long offset) throws Exception {
        admin.alterConsumerGroupOffsets("billing", Map.of(ORDERS, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private static long committed(Admin admin) throws Exception {
        var offsets = admin.listConsumerGroupOffsets("billing")
                .partitionsToOffsetAndMetadata()
                .get();
        return Objects.requireNonNull(offsets.get(ORDERS)).offset();
    }

    private static void abandon(HttpNode node, String link, CoordinatorGate gate) throws IOException {
        gate.holdsNext.set(true);
        try (Socket client =
                new Socket(InetAddress.getLoopbackAddress(), node.http().uri().getPort())) {
            String request = "POST /admin/mirrors HTTP/1.1\r\nHost: "
                    + node.http().uri().getAuthority() + "\r\nContent-Type: application/json\r\nContent-Length: "
                    + link.length() + "\r\n\r\n" + link;
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            Await.until("the coordinator waits", gate.passes::hasQueuedThreads);
        }
        Await.passing(Duration.ofMillis(1_100)); // Every request gets a second, also without its client.
        gate.passes.release();
    }
}
