package io.millrace.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.RegistryProbe;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;

@ExtendWith(ConsoleExtension.class)
@Tag("browser")
@Tag("long")
class TopicsPageIT {
    private final BrowserSession browser;
    private final HttpProbe http;

    TopicsPageIT(BrowserSession browser, HttpProbe http) {
        this.browser = browser;
        this.http = http;
    }

    @Test
    void createsATopicAfterShowingWhereItWouldBe() {
        browser.open("/console/topics");
        browser.press("Create topic");
        browser.type("dialog [name=name]", "made.by.hand");
        browser.type("dialog [name=partitions]", "3");
        browser.await("dialog .plan h3", "for 3 partitions");
        assertThat(http.get("/admin/topics/made.by.hand").status()).isEqualTo(404);
        browser.screenshot("topic-create");

        browser.press("Create topic");

        browser.await("h1", "made.by.hand");
        assertThat(browser.address()).isEqualTo("/console/topics/made.by.hand");
        assertThat(http.get("/admin/topics/made.by.hand").json().getJsonArray("partitions"))
                .hasSize(3);
    }

    @Test
    void aDialogGivesTheFocusBack() {
        browser.open("/console/topics");
        browser.await(".page-head button").sendKeys(Keys.ENTER);
        browser.await("dialog [name=name]:focus");

        browser.keys(Keys.ESCAPE);

        browser.awaitNo("dialog");
        browser.await(".page-head button:focus", "Create topic");
    }

    @Test
    void saysTheSentenceOfTheNodeWhenATopicCannotBe() {
        http.createTopic("taken", 1);
        browser.open("/console/topics");
        browser.press("Create topic");

        browser.type("dialog [name=name]", "taken");

        browser.await("dialog .problem", "taken");
        assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();
    }

    @Test
    void deletesATopicOnlyOnceItsNameIsTyped() {
        http.createTopic("doomed", 2);
        browser.open("/console/topics/doomed");
        browser.press("Delete");
        browser.await("dialog .plan", "2 partitions");
        assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();
        browser.screenshot("topic-delete");

        browser.type("dialog [name=confirm]", "doomed");
        browser.press("Delete topic");

        browser.await(".toast", "Deleted topic doomed");
        assertThat(http.get("/admin/topics/doomed").status()).isEqualTo(404);
    }

    @Test
    void restoresADeletedTopic() {
        http.createTopic("mistake", 1);
        http.produceNumbers("mistake", 0, 20);
        http.delete("/admin/topics/mistake");
        browser.open("/console/deleted-topics");
        browser.click("button[aria-label='Restore mistake']");
        browser.await("dialog .plan", "20 records");

        browser.press("Restore topic");

        browser.await(".toast", "Restored topic mistake");
        assertThat(http.get("/admin/topics/mistake").status()).isEqualTo(200);
    }

    @Test
    void changesASettingAndTakesItBack() {
        http.createTopic("tuned", 1);
        browser.open("/console/topics/tuned?tab=settings&setting=retention.ms");
        browser.press("Edit retention.ms");
        browser.type("dialog [name=value]", "3600000");
        browser.await("dialog .plan", "3600000");
        browser.screenshot("topic-setting");
        browser.press("Save");
        browser.await("td .badge.accent", "topic");
        assertThat(overrides("tuned").getString("retention.ms")).isEqualTo("3600000");

        browser.press("Edit retention.ms");
        browser.click("dialog label.check");
        browser.await("dialog .plan", "7 days");
        browser.press("Save");

        browser.awaitNo("td .badge.accent");
        assertThat(overrides("tuned").isEmpty()).isTrue();
    }

    private JsonObject overrides(String topic) {
        return http.get("/admin/topics/" + topic).json().getJsonObject("overrides");
    }

    @Test
    void emptiesATopicAndAddsPartitions() {
        http.createTopic("full", 1);
        http.postKafka("/topics/full", "json", "{\"records\":[{\"value\":1},{\"value\":2}]}");
        browser.open("/console/topics/full");

        browser.press("Empty");
        browser.await("dialog .plan", "2 records");
        browser.type("dialog [name=confirm]", "full");
        browser.press("Delete all records");
        browser.await(".toast", "Deleted 2 records from full");
        browser.press("Add partitions");
        browser.await("dialog .plan", "1 new partition");
        browser.press("Add partitions");

        browser.await(".tabs .tally", "2");
        assertThat(http.get("/topics/full/partitions/0/offsets").json().getLong("beginning_offset"))
                .isEqualTo(2);
    }

    @Test
    void emptyingSeveralTopicsLeavesOutACompactedOneAndShowsTheReason() {
        http.createTopic("mixed-plain", 1);
        http.produceNumbers("mixed-plain", 0, 10);
        http.post("/admin/topics", "{\"topic_name\":\"mixed-keyed\",\"configs\":{\"cleanup.policy\":\"compact\"}}");
        browser.open("/console/topics?search=mixed-");
        browser.click("input[aria-label='Select mixed-plain']");
        browser.click("input[aria-label='Select mixed-keyed']");

        browser.press("Empty");

        assertThat(browser.await("dialog .plan", "is compacted").getText()).contains("10 records", "in 1 topic will");
        browser.type("dialog [name=confirm]", "2 topics");
        browser.press("Delete all records");
        browser.await(".toast", "Deleted the records of 1 topic.");
    }

    @Test
    void addingPartitionsToACompactedTopicNeedsAConfirmation() {
        http.post("/admin/topics", "{\"topic_name\":\"keyed\",\"configs\":{\"cleanup.policy\":\"compact\"}}");
        browser.open("/console/topics/keyed");

        browser.press("Add partitions");

        browser.await("dialog .plan .loss", "tombstone");
        assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();
    }

    @Test
    void aPurgeNamesTheDeletedTopicWithTheSameName() {
        http.createTopic("reborn", 1);
        http.produceNumbers("reborn", 0, 100);
        http.delete("/admin/topics/reborn");
        http.createTopic("reborn", 1);
        browser.open("/console/topics/reborn");
        browser.press("Delete");

        browser.click("dialog [name=purge]");

        browser.await("dialog .plan .loss", "100 records");
    }

    @Test
    void aLowerRetentionNamesWhatGoesAndWantsTheName() {
        http.createTopic("aging", 1);
        http.produceNumbers("aging", 0, 20);
        browser.open("/console/topics/aging?tab=settings&setting=retention.ms");
        browser.press("Edit retention.ms");
        browser.type("dialog [name=value]", "1");

        browser.await("dialog .plan .loss", "20 records");
        assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();
        browser.screenshot("topic-retention");
        browser.type("dialog [name=confirm]", "aging");
        browser.press("Save");

        browser.await(".toast", "Updated retention.ms for topic aging");
    }

    @Test
    void severalTopicsGoAtOnceAndOneIsCloned() {
        http.createTopic("batch-one", 2);
        http.produceNumbers("batch-one", 0, 10);
        browser.open("/console/topics/batch-one");
        browser.press("Clone");
        browser.await("dialog .plan", "2 partitions");
        browser.click("dialog label.check", "copy the records");
        browser.press("Create topic");
        browser.await("dialog .plan", "10 messages");
        browser.press("Send 10");
        browser.await("dialog .plan", "10 of 10 sent");
        browser.press("Close");

        browser.open("/console/topics?search=batch-one");
        browser.click("input[aria-label='Select batch-one']");
        browser.click("input[aria-label='Select batch-one-copy']");
        browser.press("Delete");
        browser.await("dialog .plan", "20 records");
        browser.type("dialog [name=confirm]", "2 topics");
        browser.press("Delete topics");

        browser.await(".toast", "Deleted 2 topics");
        assertThat(http.get("/admin/topics/batch-one-copy").status()).isEqualTo(404);
    }

    @Test
    @RequiresFeature("views")
    void aBulkDeletionKeepsASelectedViewRestorableAndSparesANewTopic() {
        http.createTopic("bulk-source", 1);
        http.createTopic("bulk-again", 1);
        http.post("/admin/topics", "{\"topic_name\":\"bulk-a-view\",\"configs\":{\"view.of\":\"bulk-source\"}}");
        browser.open("/console/topics?search=bulk-");
        for (String topic : List.of("bulk-a-view", "bulk-again", "bulk-source")) {
            browser.click("input[aria-label='Select " + topic + "']");
        }
        browser.press("Delete");
        browser.await("dialog .plan", "is restored with the topic");
        http.delete("/admin/topics/bulk-again");
        http.createTopic("bulk-again", 1);

        browser.type("dialog [name=confirm]", "3 topics");
        browser.press("Delete topics");

        browser.await(".toast", "Deleted 2 topics");
        assertThat(http.get("/admin/topics/bulk-again").status()).isEqualTo(200);
        assertThat(http.post("/admin/deleted-topics/bulk-source/restore?dry_run=true", "{}")
                        .json()
                        .getJsonArray("views"))
                .containsExactly("bulk-a-view");
    }

    @Test
    void aDeletionAsksAgainForTheRecordsAfterItsPlan() {
        http.createTopic("filling", 1);
        http.produceNumbers("filling", 0, 5);
        browser.open("/console/topics/filling");
        browser.press("Delete");
        browser.await("dialog .plan", "5 records");
        http.produceNumbers("filling", 0, 2);
        browser.type("dialog [name=confirm]", "filling");

        browser.press("Delete topic");

        browser.await("dialog .plan", "7 records");
        browser.await("dialog", "Nothing was deleted");
        http.produceNumbers("filling", 0, 1);
        browser.type("dialog [name=confirm]", "filling");
        browser.press("Delete topic");
        browser.await(".toast", "Deleted topic filling");
    }

    @Test
    void aConfigChangeSparesATopicThatIsCreatedAgain() {
        http.createTopic("replaced", 1);
        browser.open("/console/topics/replaced?tab=settings&setting=max.message.bytes");
        browser.click("button[aria-label='Edit max.message.bytes']");
        browser.type("dialog [name=value]", "2000");
        browser.await("dialog .plan", "will change");
        http.delete("/admin/topics/replaced");
        http.createTopic("replaced", 1);

        browser.press("Save");

        browser.await("dialog", "created again");
        assertThat(http.get("/admin/topics/replaced")
                        .json()
                        .getJsonObject("overrides")
                        .fieldNames())
                .doesNotContain("max.message.bytes");
    }

    @Test
    void emptyingKeepsTheRecordsThatArriveAfterThePlan() {
        http.createTopic("growing", 1);
        http.produceNumbers("growing", 0, 5);
        browser.open("/console/topics?search=growing");
        browser.click("input[aria-label='Select growing']");
        browser.press("Empty");
        browser.await("dialog .plan", "5 records");
        http.produceNumbers("growing", 0, 2);

        browser.type("dialog [name=confirm]", "1 topic");
        browser.press("Delete all records");

        browser.await(".toast", "Deleted the records of 1 topic");
        assertThat(http.post("/admin/topics/growing/empty?dry_run=true", "")
                        .json()
                        .getInteger("records"))
                .isEqualTo(2);
    }

    @Test
    void isUsedWithTheKeyboardAlone() {
        http.createTopic("by-keyboard", 1);
        browser.open("/");
        browser.until("g and t do not lead to the topics", () -> {
            browser.keys("g", "t"); // They are lost while the page does not listen yet.
            return titleSays("Topics");
        });
        browser.until("the slash does not lead to the search", () -> {
            if (browser.all("input:focus").isEmpty()) {
                browser.keys("/");
            }
            return browser.all("input:focus").isEmpty() ? null : true;
        });
        browser.keys("by-keyboard");
        browser.until(
                "the list is not cut",
                () -> browser.all("tbody tr[aria-rowindex]").size() == 1 ? true : null);
        assertThat(browser.address()).isEqualTo("/console/topics?search=by-keyboard");

        browser.keys(Keys.ESCAPE);
        browser.until("the arrow and Enter do not lead to the topic", () -> {
            if (titleSays("by-keyboard") == null) {
                browser.all(".table-box").forEach(box -> box.sendKeys(Keys.ARROW_DOWN));
                browser.keys(Keys.ENTER);
            }
            return titleSays("by-keyboard");
        });
        browser.keys("?");

        browser.await("dialog .keys", "Go to Topics");
    }

    private @Nullable Boolean titleSays(String text) {
        return browser.all("h1").stream().anyMatch(each -> each.getText().contains(text)) ? true : null;
    }

    @Test
    @RequiresFeature({"search", "schemas"})
    void opensOnItsMessagesAndProducesFromAnExample(FatJarNode node) throws Exception {
        http.createTopic("sales", 1);
        new RegistryProbe(http)
                .register(
                        "sales-value",
                        RegistryProbe.record(
                                "price",
                                "{\"type\":\"bytes\",\"logicalType\":\"decimal\",\"precision\":10,\"scale\":2}"));
        try (var producer = Clients.producer(
                node.bootstrap(), Map.of("transactional.id", "till", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("sales", "canceled")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("sales", "undecided")).get();

            browser.open("/console/topics/sales");
            browser.press("Include uncommitted");
            browser.await("td .badge", "aborted");
            browser.await("td .badge", "open");
            browser.screenshot("topic-messages");
            assertThat(browser.obstacles()).isEmpty();
            producer.commitTransaction();
        }
        browser.click("td code", "canceled");
        browser.await(".detail .badge", "aborted");

        browser.press("Produce");
        browser.until(
                "the form has no example",
                () -> String.valueOf(browser.await("dialog [name=value]").getDomProperty("value"))
                        .contains("\"price\": 0"));
        browser.screenshot("topic-produce");
        browser.type("dialog [name=value]", "{\"price\":\"19.9\"}");
        browser.press("Produce");

        browser.await("td code", "{\"price\":19.90}");
    }

    @Test
    @RequiresFeature("views")
    void listsViewsWhoseLongNamesPushNoColumnOutOfSight() {
        String view = "wide_" + "name_".repeat(40);
        http.createTopic("wide", 1);
        http.post(
                "/admin/topics",
                JsonObject.of(
                                "topic_name",
                                view,
                                "configs",
                                JsonObject.of("view.of", "wide", "view.filter", "size > 1"))
                        .encode());

        for (String page : List.of("topics/wide?tab=views", "topics?search=wide")) {
            browser.open("/console/" + page);
            browser.await("td a", view);
            browser.screenshot(page.replaceAll("\\W", "-"));
            assertThat(
                            browser.script(
                                    "const box = document.querySelector('.table-box'); return box.scrollWidth - box.clientWidth"))
                    .as(page)
                    .isEqualTo(0L);
        }
    }

    @Test
    void listsTheRecordsThatADeletionCounts(FatJarNode node) throws Exception {
        http.createTopic("counted", 2);
        Map<String, Object> settings = Map.of("bootstrap.servers", node.bootstrap(), "transactional.id", "counted");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (int number = 0; number < 4; number++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("counted", number % 2, "k", "v"))
                        .get();
                if (number == 0) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }

        browser.open("/console/topics?search=counted");

        String cell = "return document.querySelector('tbody tr')?.cells[[...document.querySelectorAll('th')]"
                + ".findIndex(th => th.textContent.startsWith('Records'))]?.textContent ?? ''";
        browser.until("3 records are listed", () -> browser.script(cell).equals("3") ? true : null);
        browser.open("/console/topics/counted");
        browser.press("Delete");
        browser.await("dialog .plan", "3 records");
    }
}
