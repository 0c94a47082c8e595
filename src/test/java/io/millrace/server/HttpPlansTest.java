package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** What plans of changes say would come of them, from a whole node in this process. */
@TestInstance(Lifecycle.PER_CLASS)
class HttpPlansTest {
    private final Path dir;
    private HttpNode node;
    private HttpProbe http = new HttpProbe("");

    HttpPlansTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @BeforeAll
    void start() throws Exception {
        node = HttpNode.start(dir.resolve("node"), "group.alert.check.interval.ms", "200");
        http = node.http();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private JsonObject plan(String path, String configs) {
        Answer answer = http.send(
                "PATCH",
                path + "?dry_run=true",
                "application/json",
                "{\"configs\":" + configs + "}",
                "Accept",
                "application/json");
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json();
    }

    private static JsonObject loss(String topic, String how, JsonObject plan) {
        JsonArray losses = plan.getJsonArray("losses");
        return losses.stream()
                .map(JsonObject.class::cast)
                .filter(loss -> loss.getString("topic").equals(topic))
                .filter(loss -> loss.getString("how").equals(how))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no such loss in " + plan));
    }

    @Test
    void aLowerRetentionSaysHowManyRecordsGo() {
        http.createTopic("aged", 2);
        http.produceNumbers("aged", 0, 40);
        String configs = "/admin/topics/aged/configs";

        assertThat(plan(configs, "{\"retention.ms\":3600000}").getJsonArray("losses"))
                .as("nothing is an hour old")
                .isEmpty();
        JsonObject byTime = loss("aged", "delete", plan(configs, "{\"retention.ms\":1}"));
        JsonObject bySize = loss("aged", "delete", plan(configs, "{\"retention.bytes\":0}"));
        JsonObject compacted = loss("aged", "compact", plan(configs, "{\"cleanup.policy\":\"compact\"}"));

        assertThat(byTime.getLong("records")).isEqualTo(40);
        assertThat(byTime.getLong("bytes")).isPositive();
        assertThat(bySize.getLong("records")).isEqualTo(40);
        assertThat(compacted.getLong("records")).isEqualTo(40);
        assertThat(plan(configs, "{\"max.message.bytes\":1000}").getJsonArray("losses"))
                .isEmpty();
    }

    @Test
    void removingAnOverrideNamesTheInheritedValueInTheUnitOfItsKey() {
        http.createTopic("overridden", 1);
        http.send(
                "PATCH", "/admin/topics/overridden/configs", "application/json", "{\"configs\":{\"retention.ms\":1}}");

        JsonObject plan = plan("/admin/topics/overridden/configs", "{\"retention.ms\":null}");

        assertThat(plan.getJsonArray("changes").getJsonObject(0).getString("after"))
                .isEqualTo("604800000");
    }

    @Test
    void aLowerRetentionCountsOldRecordsInTheBatchOfANewOne() {
        http.createTopic("late", 1);
        JsonObject old = JsonObject.of("value", 1, "timestamp", System.currentTimeMillis() - 7_200_000);
        JsonObject records = JsonObject.of("records", JsonArray.of(JsonObject.of("value", 0), old, old));
        assertThat(http.postKafka("/topics/late", "json", records.encode()).status())
                .isEqualTo(200);

        JsonObject loss = loss("late", "delete", plan("/admin/topics/late/configs", "{\"retention.ms\":3600000}"));

        assertThat(loss.getLong("records")).isZero();
        assertThat(loss.getLong("later_records")).isEqualTo(2);
    }

    @Test
    void aChosenSegmentSizeDefersTheLoss() {
        http.createTopic("segmented", 1);
        http.produceNumbers("segmented", 0, 10);
        http.produceNumbers("segmented", 10, 20);

        JsonObject loss = loss(
                "segmented",
                "delete",
                plan("/admin/topics/segmented/configs", "{\"retention.bytes\":1,\"segment.bytes\":\"1MB\"}"));

        assertThat(loss.getLong("records")).isZero();
        assertThat(loss.getLong("later_records")).isPositive();
        assertThat(loss.getString("description")).contains("segment.bytes");
    }

    @Test
    void theCommandWarnsBeforeRemovingAChosenSegmentSize() {
        http.post("/admin/topics", "{\"topic_name\":\"sized\",\"configs\":{\"segment.bytes\":\"1GB\"}}");
        CapturedConsole console = new CapturedConsole("");

        int exitCode = console.runner()
                .run("topic", "alter", "sized", "--delete-config", "segment.bytes", "-b", node.bootstrap());

        assertThat(exitCode).isNotZero();
        assertThat(console.out() + console.err()).contains("segment.bytes is removed");
    }

    @Test
    void aResetStoresTheOffsetsOfItsPlanAlthoughTheTopicHasGrown() {
        http.createTopic("growing", 1);
        http.produceNumbers("growing", 0, 20);
        String reset = "/admin/groups/planners/reset";
        JsonObject plan = http.post(reset + "?dry_run=true", "{\"topic\":\"growing\",\"to\":\"latest\"}")
                .json();
        http.produceNumbers("growing", 20, 30);

        Answer done = http.post(
                reset, "{\"topic\":\"growing\",\"to\":\"plan\",\"offsets\":[{\"partition\":0,\"offset\":20}]}");

        assertThat(plan.getLong("skipped_records")).isEqualTo(20);
        assertThat(done.json()).isEqualTo(plan.put("dry_run", false));
    }

    @Test
    void aDeletionSparesATopicThatIsNewerThanItsPlan() {
        http.createTopic("replaced", 1);
        String id = http.delete("/admin/topics/replaced?dry_run=true").json().getString("topic_id");
        http.delete("/admin/topics/replaced");
        http.createTopic("replaced", 1);

        Answer refused = http.delete("/admin/topics/replaced?id=" + id);

        assertThat(refused.status()).isEqualTo(422);
        assertThat(http.get("/admin/topics/replaced").status()).isEqualTo(200);
    }

    @Test
    void aSettingOfAllBrokersSaysWhichTopicsLose() {
        http.createTopic("inherits", 1);
        http.produceNumbers("inherits", 0, 7);
        http.createTopic("has-its-own", 1);
        http.produceNumbers("has-its-own", 0, 7);
        Answer own = http.send(
                "PATCH",
                "/admin/topics/has-its-own/configs",
                "application/json",
                "{\"configs\":{\"retention.ms\":3600000}}",
                "Accept",
                "*/*");
        assertThat(own.status()).isEqualTo(200);

        JsonObject plan = plan("/admin/cluster/configs", "{\"log.retention.ms\":1}");

        assertThat(loss("inherits", "delete", plan).getLong("records")).isEqualTo(7);
        assertThat(plan.getJsonArray("losses").encode()).doesNotContain("has-its-own");
    }

    @Test
    void aDeletionSaysWhoUsesTheTopic() {
        http.createTopic("used", 1);
        http.produceNumbers("used", 0, 5);
        Answer placed = http.post("/admin/groups/users/reset", "{\"topic\":\"used\",\"to\":\"earliest\"}");
        assertThat(placed.status()).as(placed.body()).isEqualTo(200);

        Await.until(
                "the group was looked at",
                () -> http.delete("/admin/topics/used?dry_run=true")
                        .json()
                        .getJsonObject("use")
                        .getJsonArray("groups")
                        .encode()
                        .contains("users"));

        JsonObject use = http.delete("/admin/topics/used?dry_run=true").json().getJsonObject("use");
        assertThat(use.getLong("records")).isEqualTo(5);
        assertThat(use.getLong("bytes")).isPositive();
        assertThat(http.post("/admin/topics/used/empty?dry_run=true", "").json().getJsonObject("use"))
                .isNotNull();
    }

    @Test
    void positionsAreShiftedInOnePartition() {
        http.createTopic("shifted", 2);
        http.produceNumbers("shifted", 0, 100);
        String reset = "/admin/groups/shifters/reset";
        http.post(reset, "{\"topic\":\"shifted\",\"to\":\"latest\"}");
        long end = http.post(reset + "?dry_run=true", "{\"topic\":\"shifted\",\"partitions\":[1],\"to\":\"latest\"}")
                .json()
                .getJsonArray("offsets")
                .getJsonObject(0)
                .getLong("offset");

        Answer back = http.post(reset, "{\"topic\":\"shifted\",\"partitions\":[1],\"to\":\"shift\",\"by\":-3}");
        Answer far = http.post(
                reset + "?dry_run=true", "{\"topic\":\"shifted\",\"partitions\":[1],\"to\":\"shift\",\"by\":-1000}");
        Answer nowhere = http.post("/admin/groups/nobody/reset", "{\"topic\":\"shifted\",\"to\":\"shift\",\"by\":1}");

        assertThat(back.json().getJsonArray("offsets"))
                .containsExactly(JsonObject.of(
                        "topic",
                        "shifted",
                        "partition",
                        1,
                        "before",
                        end,
                        "offset",
                        end - 3,
                        "skipped_records",
                        0,
                        "repeated_records",
                        3));
        assertThat(far.json().getJsonArray("offsets").getJsonObject(0).getLong("offset"))
                .as("the first record is as far as it goes")
                .isZero();
        assertThat(nowhere.body()).contains("no committed offset");
    }

    @Test
    void aProposalNamesEveryPartitionAndBroker() {
        http.createTopic("spread", 3);

        JsonObject proposal = http.post(
                        "/admin/reassignments/proposal", "{\"partitions\":[{\"topic\":\"spread\",\"partition\":2}]}")
                .json();
        Answer unknown = http.post(
                "/admin/reassignments/proposal",
                "{\"partitions\":[{\"topic\":\"spread\",\"partition\":2}],\"brokers\":[7]}");

        assertThat(proposal.getInteger("moving_partitions")).isZero();
        assertThat(proposal.getJsonArray("partitions")).hasSize(1);
        assertThat(proposal.getJsonArray("brokers").getJsonObject(0).getInteger("leads_after"))
                .isGreaterThanOrEqualTo(3);
        assertThat(unknown.status()).isEqualTo(422);
    }
}
