package io.millrace.cli.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.server.ThreeHttpNodes;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResizeCommandsTest {
    @Test
    void replicatesGrowsAndShrinksARunningCluster(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir)) {
            nodes.createTopic("orders", 3, 1);
            assertThat(run(nodes, 0, "topic replicate orders --replicas 2 --dry-run"))
                    .contains("1 to 2", "3 partitions");
            assertThat(run(nodes, 1, "topic replicate oders --replicas 2 -y")).contains("'oders' does not exist");
            assertThat(notices(nodes)).contains("single_replica_topics", "orders");

            run(nodes, 0, "topic replicate orders --replicas 2 --max-moves 2 -y");
            assertThat(replicas(nodes).stream().mapToInt(count -> count).sum()).isEqualTo(6);
            assertThat(notices(nodes)).doesNotContain("single_replica_topics");

            assertThat(run(nodes, 0, "cluster grow -y --json --timeout 600"))
                    .startsWith("{\"dry_run\":false,\"finished\":true,\"remaining_partitions\":0,")
                    .contains("{\"topic\":\"orders\",\"from\":2,\"to\":3}");
            assertThat(replicas(nodes)).containsExactly(3, 3, 3);

            assertThat(run(nodes, 1, "cluster shrink 3 -y")).contains("orders (3)");
            run(nodes, 0, "cluster shrink 3 --reduce-replicas --no-remove -y");
            nodes.stop(3);
            assertThat(run(nodes, 0, "cluster shrink 3 -y")).contains("Removed broker 3");
            assertThat(replicas(nodes)).containsExactly(3, 3);
            assertThat(run(nodes, 0, "cluster shrink 3 -y --json")).contains("\"finished\":true", "\"moves\":[]");
        }
    }

    @Test
    void asksToStopNoMoreBrokersThanTheQuorumTolerates() {
        Map<Integer, String> states = Map.of(1, "FENCED", 2, "ACTIVE", 3, "ACTIVE", 4, "ACTIVE", 5, "ACTIVE");

        assertThat(ClusterShrinkCommand.stopInstruction(states, List.of(4, 5))).contains("Stop brokers [4]");
    }

    @Test
    void removesABrokerThatDiedDuringItsStartup() {
        Map<Integer, String> states = Map.of(1, "FENCED", 2, "ACTIVE", 3, "ACTIVE", 4, "ACTIVE", 5, "UNREACHABLE");

        assertThat(ClusterShrinkCommand.nextToRemove(states, List.of(4, 5))).contains(5);
    }

    private static String notices(ThreeHttpNodes nodes) {
        return nodes.http(0).get("/admin/alerts").json().getJsonArray("notices").encode();
    }

    private static List<Integer> replicas(ThreeHttpNodes nodes) {
        return nodes.http(0).get("/admin/brokers").json().getJsonArray("brokers").stream()
                .map(JsonObject.class::cast)
                .map(broker -> broker.getInteger("replicas"))
                .toList();
    }

    private static String run(ThreeHttpNodes nodes, int exitCode, String line) {
        CapturedConsole console = new CapturedConsole("");
        int actual = console.runner().run((line + " --http " + nodes.http(0).uri()).split(" ", -1));
        String output = console.out() + console.err();
        assertThat(actual).as(output).isEqualTo(exitCode);
        return output;
    }
}
