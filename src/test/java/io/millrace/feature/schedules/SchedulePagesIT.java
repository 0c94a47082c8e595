package io.millrace.feature.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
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
}
