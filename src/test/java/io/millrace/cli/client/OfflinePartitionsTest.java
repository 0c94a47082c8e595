package io.millrace.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OfflinePartitionsTest {
    private static final int GROUPS = 20;

    @Test
    void commandsPrintWhatTheyHaveAndNameTheOfflinePartition(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir)) {
            nodes.createTopic("orders", 3, 1);
            for (int group = 0; group < GROUPS; group++) {
                String reset = "/admin/groups/g" + group + "/reset";
                Await.until(
                        "the group exists",
                        () -> nodes.http(0)
                                        .post(reset, "{\"topic\":\"orders\",\"to\":\"earliest\"}")
                                        .status()
                                == 200);
            }

            nodes.stop(3);

            assertFails(nodes, "topic list --long --json", "\"records\":null", "The offsets of orders-");
            assertFails(
                    nodes, "transaction find-hanging --json", "{\"transactions\":[]}", "The transactions of orders-");
            assertFails(nodes, "consume orders", "without a leader: orders-");
            assertFails(nodes, "group list --lag --json", "\"g19\"", "lag of some groups");
        }
    }

    /** Repeats the command if necessary, because its timeout is too short for a busy machine. */
    private static void assertFails(ThreeHttpNodes nodes, String command, String... facts) {
        String[] arguments = (command + " --timeout 1 -b 127.0.0.1:" + nodes.kafkaPorts.get(0)).split(" ", -1);
        Await.untilAsserted(command, () -> {
            CapturedConsole console = new CapturedConsole("");
            long startNanos = System.nanoTime();
            assertThat(console.runner().run(arguments)).isEqualTo(1);
            assertThat(console.out() + console.err()).contains(facts).doesNotContain("Kafka listener");
            assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                    .as("less than one timeout per group")
                    .isLessThan(Duration.ofSeconds(GROUPS));
        });
    }
}
