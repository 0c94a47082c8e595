package io.millrace.feature.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The list of messages as the place where people work. */
@ExtendWith(ConsoleExtension.class)
@Tag("browser")
@Tag("long")
class WorkbenchIT {
    private static final int RECORDS = 1_200;
    private static final String PAGE = "/console/messages/bench";

    private final BrowserSession browser;
    private final HttpProbe http;

    WorkbenchIT(BrowserSession browser, HttpProbe http) {
        this.browser = browser;
        this.http = http;
    }

    @BeforeAll
    static void fill(HttpProbe http) {
        // Its records are from 2023, and must outlive the tests however long those take.
        http.post(
                "/admin/topics",
                "{\"topic_name\":\"bench\",\"partitions_count\":1,\"configs\":{\"retention.ms\":\"-1\"}}");
        StringBuilder lines = new StringBuilder();
        for (int number = 0; number < RECORDS; number++) {
            lines.append("{\"key\":\"k").append(number).append("\",\"timestamp\":");
            lines.append(1_700_000_000_000L + number * 60_000L)
                    .append(",\"value\":{\"n\":")
                    .append(number);
            lines.append(",\"who\":{\"city\":\"")
                    .append(number % 3 == 0 ? "Oslo" : "Graz")
                    .append("\"}}}\n");
        }
        Answer written = http.send("POST", "/topics/bench", "application/x-ndjson", lines.toString(), "Accept", "*/*");
        assertThat(written.body().lines()).hasSize(RECORDS).allMatch(line -> line.contains("offset"));
    }

    @Test
    void aRowOpensAndArrowsStepThrough() {
        browser.open(PAGE + "?mode=oldest");
        browser.click("tbody td code", "k3");
        browser.await(".detail h2", "offset 3");
        browser.await(".detail pre.json .number", "3");

        browser.keys(Keys.ARROW_DOWN);
        browser.await(".detail h2", "offset 4");
        browser.keys(Keys.ARROW_UP);
        browser.await(".detail h2", "offset 3");
        assertThat(browser.obstacles()).isEmpty();
        browser.keys(Keys.ESCAPE);

        browser.awaitNo(".detail");
    }

    @Test
    void namesBecomeColumnsAndValuesFilters() {
        browser.open(PAGE + "?mode=oldest&at=0:3");
        browser.click(".detail pre.json .key", "city");
        browser.await("th", "who.city");
        browser.click(".detail pre.json .string", "Oslo");

        browser.await(".standing", RECORDS / 3 + " matches");
        browser.await(".message-query .chip", "who.city == \"Oslo\"");
        browser.keys(Keys.ESCAPE);
        browser.press("Columns");
        browser.click(".sheet label", "value.n");
        browser.press("Columns");
        browser.click("button.pick", "9");

        browser.await(".standing", "1 match");
        browser.screenshot("messages-columns");
    }

    @Test
    void oneLineTakesTextAndExpressionsAndChosenFiltersAreChips() {
        browser.open(PAGE + "?filter=value.n%20%3E%20100&filter=value.who.city%20%3D%3D%20%22Oslo%22");
        browser.await(".message-query .chip", "n > 100");
        browser.type("input[name=q]", "oslo" + Keys.ENTER);
        browser.await(".message-query .meant", "text");
        browser.until("the text is in the address", () -> browser.address().contains("q=oslo") ? true : null);

        browser.type("input[name=q]", "value.n < 200" + Keys.ENTER);

        browser.await(".message-query .meant", "expression");
        browser.await(".standing", "33 matches");
        browser.click(".message-query .chip", "who.city");
        browser.await(".standing", "99 matches");
        assertThat(browser.all(".message-query .chip")).hasSize(1);
    }

    @Test
    void columnsAreAsWideAsTheirContentAndKeepTheWidthThatTheyAreGiven() {
        browser.open(PAGE + "?mode=oldest");
        browser.await("tbody td");
        Number before = (Number) browser.script(widthOf("Key"));
        assertThat(before.doubleValue()).isLessThan(140);

        browser.script("const grip = document.querySelector('[aria-label=\"Width of Key\"]');"
                + " for (let press = 0; press < 2; press++)"
                + " grip.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true })); return 0");

        awaitWidth(before.doubleValue() + 32);
        browser.open(PAGE + "?mode=oldest");
        browser.await("tbody td");
        awaitWidth(before.doubleValue() + 32);
    }

    /** Drawing comes after the key, in the browser's own time. */
    private void awaitWidth(double pixels) {
        browser.until(
                "the column of keys is not " + pixels + " px wide",
                () -> ((Number) browser.script(widthOf("Key"))).doubleValue() == pixels ? true : null);
    }

    private static String widthOf(String title) {
        return "return [...document.querySelectorAll('th')].find(th => th.textContent.startsWith('" + title
                + "')).getBoundingClientRect().width";
    }

    @Test
    void aMisspeltFieldIsNamed() {
        browser.open(PAGE);
        browser.type("input[name=q]", "value.who.citty == 'Oslo'" + Keys.ENTER);

        browser.await(".standing .loss", "Did you mean value.who.city?");

        browser.type("input[name=q]", "value.n = 5" + Keys.ENTER);
        browser.await(".problem", "Use == instead of =.");
    }

    @Test
    void moreRowsComeWhileOneScrolls() {
        browser.open(PAGE + "?mode=oldest");
        browser.await(".standing", "500 matches");

        browser.until("the last row is not there", () -> {
            browser.script("document.querySelector('.table-box').scrollTop = 1e9; return 0");
            return browser.all("tbody a").stream()
                            .anyMatch(link -> link.getText().equals("1199"))
                    ? true
                    : null;
        });

        browser.await(".standing", "1,200 matches");
        String standing = browser.await(".standing").getText().replace(",", "");
        assertThat(standing).as("no more match than were looked at").containsPattern("1[2-9]\\d\\d records");
    }

    @Test
    void aStretchOfTimeIsChosenWithThePointerOrTyped() {
        browser.open(PAGE);
        browser.await(".timeline rect.bar");
        browser.click(".timeline svg");
        browser.await(".timeline rect.chosen");
        assertThat(browser.address()).contains("from=timestamp", "to=timestamp");
        browser.await(".standing", "10 matches");

        browser.open(PAGE + "?from=timestamp:1700000060000&to=timestamp:1700000180000");
        browser.await(".standing", "2 matches");
        browser.press("More");
        assertThat(browser.await("input[name=to-time]").getAttribute("value")).isNotEmpty();
    }

    @Test
    void timesAreShownInTheZoneThatIsChosen() {
        browser.open(PAGE + "?mode=oldest");
        browser.click(".top .menu button");
        browser.type(".sheet input", "tokyo");
        browser.click(".sheet .item", "Asia/Tokyo");
        browser.await("tbody td", "15 Nov 2023 07:13:20");

        browser.click(".top .menu button");
        browser.click(".sheet .item", "UTC");
        browser.await("tbody td", "14 Nov 2023 22:13:20");
    }

    @Test
    void aSearchIsKeptUnderAName() {
        browser.open(PAGE + "?key=k11");
        browser.await(".standing", "111 matches");
        browser.press("Saved");
        browser.type(".sheet input", "elevens" + Keys.ENTER);
        browser.open(PAGE);

        browser.press("Saved");
        browser.click(".sheet .link", "elevens");

        browser.await(".standing", "111 matches");
        browser.press("Export");
        String table = Objects.requireNonNull(browser.await(".sheet a", "CSV").getAttribute("href"));
        assertThat(table).contains("format=csv");
        assertThat(http.get(table.substring(table.indexOf("/topics"))).body().lines())
                .hasSize(112);
    }

    @Test
    void aMessageIsWrittenAgainWithTheSameBytes() {
        http.createTopic("bytes", 1);
        String eight = "AAAAAAAAAAs=";
        Answer written = http.postKafka(
                "/topics/bytes",
                "binary",
                "{\"records\":[{\"key\":\"/wD+\",\"value\":\"eyJhIjoxfQ0K\",\"headers\":[{\"key\":\"h\",\"value\":\""
                        + eight + "\"},{\"key\":\"n\",\"value\":\"YQ0KYg==\"},{\"key\":\"none\",\"value\":null}]}]}");
        assertThat(written.body()).contains("offset");
        browser.open("/console/messages/bytes?at=0:0");
        browser.press("Copy to form");
        browser.await("dialog textarea[name=value]");

        browser.press("Produce");

        browser.await(".toast", "at offset 1");
        JsonObject first = http.get("/topics/bytes/partitions/0/records/0").json();
        JsonObject second = http.get("/topics/bytes/partitions/0/records/1").json();
        for (String field : List.of("key", "value", "headers")) {
            assertThat(second.getValue(field)).as(field).isEqualTo(first.getValue(field));
        }
    }

    @Test
    @RequiresFeature("schemas")
    void messagesOfATopicWithASchemaAreWrittenAndShownByIt() {
        http.createTopic("typed", 1);
        String schema =
                "{\\\"type\\\":\\\"record\\\",\\\"name\\\":\\\"Visit\\\",\\\"fields\\\":[{\\\"name\\\":\\\"id\\\",\\\"type\\\":\\\"long\\\"}]}";
        Answer registered = http.post("/subjects/typed-value/versions", "{\"schema\":\"" + schema + "\"}");
        assertThat(registered.status()).as(registered.body()).isEqualTo(200);
        browser.open("/console/messages/typed");
        browser.press("Produce");
        browser.await("dialog select[name=value-as] option[value=schema]");
        browser.type("dialog textarea[name=value]", "{\"id\":\"seven\"}");
        browser.press("Produce");
        browser.await("dialog .problem", "Visit");

        browser.type("dialog textarea[name=value]", "{\"id\":9007199254740993}");
        browser.press("Produce");

        browser.await(".toast", "at offset 0");
        browser.await("tbody td code", "{\"id\":9007199254740993}");
        browser.click("tbody td code", "9007199254740993");
        browser.await(".detail", "Avro Visit");
    }

    @Test
    void chosenMessagesGoToAnotherTopic() {
        http.createTopic("bench-target", 1);
        browser.open(PAGE + "?mode=oldest");
        browser.click("input[aria-label='Select 0:1']");
        browser.click("input[aria-label='Select 0:3']");
        browser.press("Send 2");
        browser.type("dialog [name=target]", "bench-target");
        browser.await("dialog .plan", "2 messages");
        browser.await("dialog .plan", "2 records are older");
        assertThat(browser.obstacles()).isEmpty();

        browser.press("Send 2");

        browser.await("dialog .plan", "2 of 2 sent");
        browser.press("View messages");
        browser.await(".standing", "2 matches");
        browser.await("tbody code", "k3");
    }

    @Test
    void aChipAppliesToBothSidesOfAnAlternative() {
        browser.open(PAGE + "?filter=value.n%3C5");

        browser.type("input[name=q]", "(value.n == 1) || (value.n > 600)" + Keys.ENTER);

        browser.await(".standing", "1 match");
        assertThat(browser.all("tbody a")).hasSize(1);
    }

    @Test
    void anEmptyOrInvalidRangeIsReportedAsSuch() {
        browser.open(PAGE + "?from=timestamp:1900000000000");
        browser.await(".state", "in this range");

        browser.open(PAGE + "?from=timestamp:abc");

        browser.await(".problem", "timestamp:abc");
        browser.click(".message-query .chip", "timestamp:abc");
        browser.await(".standing", "500 matches");
    }

    @Test
    void aStoppedCopyShowsItsCountAndResumes() {
        http.post(
                "/admin/topics",
                "{\"topic_name\":\"bench-resumed\",\"partitions_count\":2,\"configs\":{\"retention.ms\":\"-1\"}}");
        browser.open(PAGE);
        browser.press("Send");
        browser.type("dialog [name=target]", "bench-resumed");
        browser.type("dialog [name=rate]", "5");
        browser.await("dialog .plan", "1,200 messages");
        browser.press("Send 1,200");
        browser.await("dialog .meter");
        browser.until(
                "the count moves",
                () -> browser.await("dialog .plan strong").getText().equals("0") ? null : true);

        browser.press("Stop");

        browser.until(
                "the count is exact",
                () -> browser.await("dialog .plan").getText().matches("(?s)Stopped\\. \\d.*") ? true : null);
        Copies copies = new Copies(http);
        assertThat(copies.export("bench-resumed", ""))
                .hasSize(Integer.parseInt(browser.await("dialog .plan strong").getText()));
        browser.type("dialog [name=rate]", "100000");
        browser.click("dialog button", "Resume");
        browser.await("dialog .plan", "1,200 of 1,200 sent");
        assertThat(copies.export("bench-resumed", "")).hasSize(RECORDS);
    }

    @Test
    void aCopySurvivesAClosedDialogAndAReload() {
        http.createTopic("reloaded", 2);
        http.createTopic("reloaded-target", 2);
        http.produceNumbers("reloaded", 0, 280);
        Copies copies = new Copies(http);
        browser.open("/console/messages/reloaded");
        browser.press("Send");
        browser.type("dialog [name=target]", "reloaded-target");
        browser.type("dialog [name=rate]", "3");
        browser.press("Send 280");
        browser.await("dialog .meter");

        browser.keys(Keys.ESCAPE);
        browser.await(".toast", "continues");
        browser.await(".unfinished-copy", "is running");
        int atClose = copies.export("reloaded-target", "").size();
        Await.until(
                "the copy continues", () -> copies.export("reloaded-target", "").size() > atClose + 2);
        browser.open("/console/messages/reloaded");

        browser.await(".unfinished-copy", "is unfinished");
        browser.screenshot("copy-unfinished");
        assertThat(browser.obstacles()).isEmpty();
        browser.press("Send");
        browser.type("dialog [name=target]", "reloaded-target");
        browser.await("dialog .plan", "Resume sends the rest");
        browser.screenshot("copy-resume");
        browser.type("dialog [name=rate]", "100000");
        browser.press("Resume");
        browser.await("dialog .plan a", "View messages");
        browser.await("dialog .plan", "280 of 280 sent");
        assertThat(copies.export("reloaded-target", "")).hasSize(280);
        browser.open("/console/messages/reloaded");
        browser.await(".standing", "280 matches");
        assertThat(browser.all(".unfinished-copy")).isEmpty();
    }

    @Test
    void anUnfinishedCopyIsNamedInAnotherPlanUntilItIsDiscarded() {
        http.createTopic("discarded", 1);
        http.createTopic("discarded-target", 1);
        http.produceNumbers("discarded", 0, 200);
        browser.open("/console/messages/discarded");
        browser.press("Send");
        browser.type("dialog [name=target]", "discarded-target");
        browser.type("dialog [name=rate]", "1");
        browser.press("Send 200");
        browser.press("Stop");
        browser.open("/console/messages/discarded?key=19");
        browser.press("Send");
        browser.type("dialog [name=target]", "discarded-target");
        browser.await("dialog .plan", "Another copy to discarded-target is unfinished");
        browser.press("Cancel");

        browser.press("Continue copy");
        browser.press("Discard the rest");

        browser.awaitNo(".unfinished-copy");
        assertThat(browser.script("return Object.keys(localStorage).filter(key => key.includes('.copy.'))"))
                .isEqualTo(List.of());
    }

    @Test
    @RequiresFeature("schemas")
    void aTopicOfPlainProtobufGetsNoSchemaId() {
        http.createTopic("plain-proto", 1);
        http.postKafka("/topics/plain-proto", "binary", "{\"records\":[{\"value\":\"CAc=\"}]}");
        browser.open("/console/messages/plain-proto?at=0:0");
        browser.press("Decode with Protobuf");
        browser.type("dialog [name=schema]", "syntax = \"proto3\"; message Order { int32 id = 1; }");
        browser.press("Apply");
        browser.await("tbody code", "{\"id\":7}");
        browser.press("Produce");
        browser.await("dialog select[name=value-as] option[value=schema]:checked");
        browser.type("dialog textarea[name=value]", "{\"id\":8}");

        browser.press("Produce");

        browser.await("tbody code", "{\"id\":8}");
        JsonObject stored =
                http.get("/topics/plain-proto/partitions/0/records/1").json();
        assertThat(stored.getJsonObject("value").getString("text")).isEqualTo("0808");
    }

    @Test
    void aCloneKeepsThePartitionOfEachRecord() {
        http.createTopic("placed", 3);
        http.postKafka(
                "/topics/placed",
                "json",
                "{\"records\":[{\"key\":1,\"partition\":0},{\"key\":1,\"partition\":1},{\"key\":1,\"partition\":2}]}");
        browser.open("/console/topics/placed");
        browser.press("Clone");
        browser.await("dialog .plan", "3 partitions");
        browser.click("dialog label", "Also copy the records");
        browser.press("Create topic");

        browser.press("Send 3");

        browser.await("dialog .plan", "3 of 3 sent");
        assertThat(new Copies(http).export("placed-copy", ""))
                .extracting(record -> record.getInteger("partition"))
                .containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void recordsOfTheBrokerAreTold() {
        http.post("/admin/groups/benchers/reset", "{\"topic\":\"bench\",\"to\":\"latest\"}");

        browser.open("/console/messages/__consumer_offsets?key=benchers");
        browser.await("tbody code", "OffsetCommitted");
        browser.click("tbody code", "OffsetCommitted");

        browser.await(".detail pre.json", "\"groupId\": \"benchers\"");
    }

    @Test
    @RequiresFeature("views")
    void savesSearchAsView() {
        browser.open(PAGE + "?q=oslo&filter=value.n%3C7");
        browser.await(".standing", "3 matches");
        browser.press("Save search as view");
        browser.type("dialog [name=mask]", "value.who.ctiy");
        browser.await("dialog", "Did you mean city");
        browser.type("dialog [name=mask]", "value.who.city");
        browser.await("dialog .plan", "masked JSON");
        browser.await("dialog tbody code", "k6");
        browser.screenshot("save-view");
        assertThat(browser.obstacles()).isEmpty();

        browser.press("Create view");

        browser.await(".figures", "value.who.city");
        browser.screenshot("view");
        assertThat(http.get("/topics/bench-view/search?export=true").body().lines())
                .hasSize(3)
                .allMatch(line -> line.contains("***"));
        browser.click("tbody td code", "k6");
        browser.await(".detail pre.json");
        assertThat(browser.all("main button, main .tabs a").stream()
                        .map(WebElement::getText)
                        .toList()
                        .toString())
                .contains("Send", "Delete")
                .doesNotContain(
                        "Produce", "Copy to form", "Add partitions", "Empty", "Save search", "Views and schedules");
        browser.press("Clone");
        assertThat(browser.await("dialog").getText()).doesNotContain("Also copy");
        browser.open("/console/topics/bench-view?tab=settings");
        browser.await("[aria-label='Edit view.filter']");
        assertThat(browser.all("[aria-label='Edit retention.ms'], [aria-label='Edit view.of']"))
                .isEmpty();
        browser.open("/console/partitions/bench-view/0");
        browser.await("a", "Open bench-0");
        browser.screenshot("view-partition");
        assertThat(browser.await("main").getText()).doesNotContain("Reassign", "Elect");
    }
}
