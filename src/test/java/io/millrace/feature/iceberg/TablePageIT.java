package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.HttpProbe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ConsoleExtension.class)
@Tag("browser")
@Tag("long")
class TablePageIT {
    private final BrowserSession browser;
    private final HttpProbe http;

    TablePageIT(BrowserSession browser, HttpProbe http) {
        this.browser = browser;
        this.http = http;
    }

    @Test
    void showsNoDroppedTableAndGivesNoAdviceToEnableAnEnabledOne() {
        http.post("/admin/topics", "{\"topic_name\":\"rebuilt\",\"configs\":{\"table.enable\":\"true\"}}");
        Await.until("the table exists", () -> http.get("/admin/tables/rebuilt").status() == 200);
        browser.open("/console/tables/rebuilt");
        browser.press("Drop table");
        browser.await("dialog .plan", "a new table is built");
        browser.type("dialog [name=confirm]", "rebuilt");
        browser.click("dialog button[type=submit]:enabled");

        browser.await("h1", "Tables");
        assertThat(http.get("/admin/tables/rebuilt").body()).doesNotContain("To enable it");
    }
}
