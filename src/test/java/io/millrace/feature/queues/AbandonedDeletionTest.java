package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Clock;
import io.millrace.common.SystemClock;
import io.millrace.service.DeletionDrain;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Disconnects the client of a queue's deletion while the deletion of its first topic waits. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AbandonedDeletionTest {
    private final DrainGate gate = new DrainGate();
    private Path audit;
    private HttpNode node;

    /** Holds one drain, which is the last step before a topic is deleted, when it reads the time. */
    private static final class DrainGate implements Clock {
        private final AtomicBoolean holdsNext = new AtomicBoolean();
        private final Semaphore passes = new Semaphore(0);

        @Override
        public long nowMs() {
            return SystemClock.INSTANCE.nowMs();
        }

        @Override
        public long nowNanos() {
            if (holdsNext.get() && isInDrain() && holdsNext.getAndSet(false)) {
                passes.acquireUninterruptibly();
            }
            return SystemClock.INSTANCE.nowNanos();
        }

        private static boolean isInDrain() {
            return StackWalker.getInstance()
                    .walk(frames ->
                            frames.anyMatch(frame -> frame.getClassName().equals(DeletionDrain.class.getName())));
        }
    }

    @BeforeAll
    void start(@TempDir Path dir) throws IOException {
        audit = dir.resolve("audit.json");
        node = HttpNode.start(
                gate,
                dir.resolve("data"),
                "audit.file",
                audit.toString(),
                "share.coordinator.state.topic.num.partitions",
                "1");
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void deletesNothingIfItsFirstChangeIsStillWaiting() throws IOException {
        call("PUT", "/admin/queues/waiting", "{}");

        abandon("/admin/queues/waiting");

        Await.until("the request has expired", () -> Files.readString(audit).contains("TIMED_OUT"));
        assertThat(call("PUT", "/admin/queues/waiting?dry_run=true", "{}").getJsonArray("changes"))
                .isEmpty();
    }

    /** The topic is kept, so the first change is the deletion of the group, which is no metadata change. */
    @Test
    void finishesOnceItHasDeletedTheGroup() throws Exception {
        call("PUT", "/admin/queues/begun", "{}");
        String dlq = "dlq.queue.begun";
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", node.bootstrap()))) {
            NewTopic topic =
                    new NewTopic(dlq, 1, (short) 1).configs(Map.of("errors.deadletterqueue.group.enable", "true"));
            admin.createTopics(List.of(topic)).all().get();
        }
        String deletion = "/admin/queues/begun?keep_topic=true";

        abandon(deletion);

        Await.until(
                "nothing is left to delete",
                () -> node.http().delete(deletion + "&dry_run=true").status() == 404);
        assertThat(node.http().get("/admin/topics/" + dlq).status()).isEqualTo(404);
        assertThat(node.http().get("/admin/topics/begun").status()).isEqualTo(200);
    }

    private void abandon(String target) throws IOException {
        gate.holdsNext.set(true);
        try (Socket client =
                new Socket(InetAddress.getLoopbackAddress(), node.http().uri().getPort())) {
            String request = "DELETE " + target + " HTTP/1.1\r\nHost: "
                    + node.http().uri().getAuthority() + "\r\n\r\n";
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            Await.until("the drain waits", gate.passes::hasQueuedThreads);
        }
        Await.passing(Duration.ofMillis(1_100)); // Every request gets a second, also without its client.
        gate.passes.release();
    }

    private JsonObject call(String method, String path, String body) {
        Answer answer = node.http().send(method, path, "application/json", body);
        assertThat(answer.status()).as(answer.body()).isBetween(200, 201);
        return answer.json();
    }
}
