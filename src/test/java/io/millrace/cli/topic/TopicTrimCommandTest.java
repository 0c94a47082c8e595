package io.millrace.cli.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopicTrimCommandTest {
    private HttpNode node;

    /** Each of two partitions gets three records that are two days old, and two new ones. */
    @BeforeEach
    void start(@TempDir Path dir) throws IOException {
        node = HttpNode.start(dir);
        node.http().createTopic("t", 2);
        long oldMs = System.currentTimeMillis() - Duration.ofDays(2).toMillis();
        for (int partition = 0; partition < 2; partition++) {
            String produce = "produce t -b " + node.bootstrap() + " --partition " + partition;
            run("a\nb\nc\n", 0, produce + " --timestamp " + oldMs);
            run("d\ne\n", 0, produce);
        }
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void deletesTheRecordsOfThePlan() {
        assertThat(trim(0, "--before 1d --dry-run").out())
                .contains("6 records", "partition 1: 3 records before offset 3");
        assertThat(trim(0, "--before 1d --yes").out()).contains("Deleted 6 records");
        assertThat(partitions("start_offset")).containsExactly(3L, 3L);

        assertThat(trim(0, "--before 1 --yes").out()).contains("Deleted 0 records");
        assertThat(trim(0, "--before 4 --partition 1 --yes").out()).contains("Deleted 1 record ");
        assertThat(partitions("start_offset")).containsExactly(3L, 4L);

        trim(0, "--before end --partition 0 --yes");
        assertThat(partitions("start_offset")).containsExactly(5L, 4L);
    }

    @Test
    void deletesNothingWithoutConfirmationOrAValidBound() {
        assertThat(trim(1, "--before end").err()).contains("10 records", "Nothing was changed");
        assertThat(trim(1, "--before 1767225600 --yes").err()).contains("after the end offset 5");
        assertThat(trim(1, "--before 6M").err()).contains("6 minutes");
        trim(1, "--before end --partition 2 --yes");
        trim(2, "--yes");
        assertThat(node.http().post("/admin/topics/t/empty?before_ms=", "{}").status())
                .isEqualTo(400);

        assertThat(partitions("start_offset")).containsExactly(0L, 0L);
    }

    @Test
    void listAndDescribeShowSizes() {
        List<Long> sizes = partitions("size_bytes");

        assertThat(sizes).allMatch(bytes -> bytes > 100 && bytes < 500);
        assertThat(run("", 0, "topic list --long -b " + node.bootstrap()).out())
                .contains("size", (sizes.get(0) + sizes.get(1)) + " B");
    }

    @Test
    @RequiresFeature("views")
    void listDoesNotGiveAViewTheRecordCountOfItsTopic() {
        run("", 0, "topic create v -c view.of=t -c view.filter=offset==0 -b " + node.bootstrap());

        String listed = run("", 0, "topic list --long -b " + node.bootstrap()).out();

        assertThat(listed).containsPattern("(?m)^t +2 +1 +10 ").containsPattern("(?m)^v +2 +1 +unknown ");
    }

    private List<Long> partitions(String field) {
        return new JsonObject(run("", 0, "topic describe t --json -b " + node.bootstrap())
                        .out())
                .getJsonArray("topics").getJsonObject(0).getJsonArray("partitions").stream()
                        .map(partition -> ((JsonObject) partition).getLong(field))
                        .toList();
    }

    private CapturedConsole trim(int exitCode, String options) {
        return run("", exitCode, "topic trim t --http " + node.http().uri() + " " + options);
    }

    private static CapturedConsole run(String input, int exitCode, String line) {
        CapturedConsole console = new CapturedConsole(input);
        assertThat(console.runner().run(line.split(" "))).as(console::err).isEqualTo(exitCode);
        return console;
    }
}
