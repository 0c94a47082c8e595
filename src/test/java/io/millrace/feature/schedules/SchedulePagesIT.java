package io.millrace.feature.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.RequiresFeature;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Pending records in the console. */
@ExtendWith(ConsoleExtension.class)
@Tag("browser")
@Tag("long")
class SchedulePagesIT {
    @Test
    void showsWhatIsDueAndCancelsIt(HttpProbe http, BrowserSession browser) throws Exception {
        http.createTopic("reminders", 1);
        Answer created = http.post("/admin/topics", """
                {"topic_name": "reminders-later", "partitions_count": 1, "configs": {"schedule.target": "reminders"}}""");
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        http.postKafka("/topics/reminders", "json", """
                {"records": [{"key": "fern", "value": {"plant": "<b>fern</b>", "liters": 2}, "deliver_every": "2h", "schedule_id": "<i>water</i>"}]}""");

        browser.open("/console/topics/reminders");
        browser.press("Delete");
        browser.await("dialog .loss", "reminders-later has 1 pending record for reminders");
        browser.screenshot("topic-dependents");
        browser.open("/console/topics/reminders");
        browser.press("Protect");
        browser.await("dialog .plan", "rejected");
        browser.press("Enable protection");
        browser.await("button", "Unprotect");
        assertThat(http.delete("/admin/topics/reminders").body()).contains("deletion protection");

        browser.open("/console/schedules");
        browser.click("td a", "reminders-later");
        browser.await("td", "<i>water</i>");
        assertThat(browser.obstacles()).isEmpty();
        browser.await("td", "<b>fern</b>");
        browser.screenshot("schedule");
        browser.open("/console/schedules/reminders-later?search=cactus");
        browser.await(".state", "No matching records");
        browser.open("/console/schedules/reminders-later?search=liters");
        browser.click("button[aria-label='Cancel 0:0']");
        browser.await("dialog .plan", "will not be delivered again");
        browser.press("Cancel delivery");

        browser.await(".state", "No matching records");
    }

    @Test
    @RequiresFeature("search")
    void createsAScheduleTopicAndSchedulesRecords(HttpProbe http, BrowserSession browser) {
        http.createTopic("alarms", 1);
        browser.open("/console/schedules");
        browser.script("localStorage.setItem('millrace.zone', 'Asia/Tokyo'); return 0");
        browser.open("/console/schedules");
        browser.press("Create schedule topic");
        browser.type("dialog [name=target]", "alarms");
        browser.await("dialog .plan", "alarms-later");
        browser.screenshot("schedule-create");
        browser.press("Create schedule topic");
        Instant due = Instant.now().plus(2, ChronoUnit.DAYS).truncatedTo(ChronoUnit.MINUTES);

        schedule(browser, due, "wake up");
        browser.screenshot("schedule-record");
        assertThat(browser.obstacles()).isEmpty();
        browser.press("Schedule");
        browser.await("td", "wake up");
        schedule(browser, due, "snooze");
        browser.click("dialog [name=repeat] option", "interval");
        browser.type("dialog [name=rule]", "20s");
        browser.type("dialog [name=schedule-id]", "again");
        browser.screenshot("schedule-repeat");
        browser.press("Schedule");

        browser.await("td", "every 20s");
        browser.screenshot("schedule-pending");
        browser.script("localStorage.removeItem('millrace.zone'); return 0");
        assertThat(http.get("/admin/schedules/alarms-later").json().getJsonArray("records"))
                .extracting(record -> ((JsonObject) record).getLong("due_ms"))
                .containsExactly(due.toEpochMilli(), due.toEpochMilli());
    }

    @Test
    @RequiresFeature("search")
    void offersNeitherProgressRecordsNorImpossibleActions(HttpProbe http, BrowserSession browser) {
        http.createTopic("bells", 1);
        http.post("/admin/topics", """
                {"topic_name": "bells-later", "partitions_count": 1, "configs": {"schedule.target": "bells"}}""");
        http.postKafka("/topics/bells", "json", """
                {"records": [{"value": "ring", "deliver_after": "1ms"}]}""");
        Await.until(
                "the delivery is recorded",
                () -> http.get("/topics/bells-later/search?export=true").body().contains("__schedule.progress"));

        browser.open("/console/topics/bells-later");

        browser.await(".standing", "Search complete");
        browser.screenshot("schedule-topic");
        assertThat(browser.all("tbody a")).hasSize(1);
        assertThat(browser.await("main").getText())
                .contains("ring")
                .doesNotContain("Add partitions", "Save search as view", "Views and schedules");
        assertThat(browser.all(".standing .loss, .standing .badge")).isEmpty();
    }

    /** WebDriver would have to type into the picker in the order of the browser's locale. */
    private static void schedule(BrowserSession browser, Instant due, String value) {
        browser.press("Schedule a record");
        browser.script(
                "arguments[0].value = arguments[1]; return arguments[0].dispatchEvent(new Event('input'))",
                browser.await("dialog input[type=datetime-local]"),
                LocalDateTime.ofInstant(due, ZoneId.of("Asia/Tokyo")).toString());
        browser.type("dialog textarea[name=value]", value);
    }
}
