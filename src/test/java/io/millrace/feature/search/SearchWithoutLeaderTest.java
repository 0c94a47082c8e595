package io.millrace.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.ThreeHttpNodes;
import io.millrace.testkit.Await;
import io.millrace.testkit.EventStream;
import io.millrace.testkit.EventStream.Event;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonArray;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches while the only node that has one of the partitions is away. */
class SearchWithoutLeaderTest {
    @Test
    void searchesTheOtherPartitionsAndSaysWhichItLeftOut(@TempDir Path dir) throws Exception {
        try (ThreeHttpNodes nodes = new ThreeHttpNodes(dir)) {
            nodes.createTopic("halved", 3, 1);
            HttpProbe http = nodes.http(0);
            for (int partition = 0; partition < 3; partition++) {
                String record = "{\"records\":[{\"value\":" + partition + ",\"partition\":" + partition + "}]}";
                Await.until(
                        "the partition takes records",
                        () -> !http.postKafka("/topics/halved", "json", record)
                                .body()
                                .contains("error_code"));
            }
            int gone = partitionOf(3, http);

            nodes.stop(3);
            Await.until(
                    "the partition has no leader",
                    () -> http.get("/admin/topics/halved").json().getInteger("leaderless") == 1);

            try (EventStream search = new EventStream(http.uri() + "/topics/halved/search", "")) {
                List<Event> events = search.toEnd();
                assertThat(events)
                        .filteredOn(event -> event.name().equals("match"))
                        .hasSize(2);
                assertThat(events.get(events.size() - 1).fields().getJsonArray("offline_partitions"))
                        .isEqualTo(JsonArray.of(gone));
            }
            assertRefused(http.get("/topics/halved/search?partitions=" + gone), gone);
            assertRefused(http.get("/topics/halved/search?export=true"), gone);
        }
    }

    private static int partitionOf(int node, HttpProbe http) {
        JsonArray partitions = http.get("/admin/topics/halved").json().getJsonArray("partitions");
        for (int partition = 0; partition < partitions.size(); partition++) {
            if (partitions.getJsonObject(partition).getInteger("leader") == node) {
                return partition;
            }
        }
        throw new AssertionError("Node " + node + " leads no partition of " + partitions);
    }

    private static void assertRefused(Answer answer, int partition) {
        assertThat(answer.errorCode()).as(answer.body()).isEqualTo(50303);
        assertThat(answer.body()).contains("halved-" + partition + " has had no leader", "[3]");
    }
}
