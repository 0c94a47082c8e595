package io.millrace.feature.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ConsoleExtension.class)
@Tag("browser")
@Tag("long")
class SubjectsPageIT {
    private static final String FIRST = schema("{\"name\":\"id\",\"type\":\"long\",\"doc\":\"<b>not bold</b>\"}");
    private static final String SECOND = schema("{\"name\":\"id\",\"type\":\"long\",\"doc\":\"<b>not bold</b>\"},"
            + "{\"name\":\"note\",\"type\":\"string\",\"default\":\"\"}");

    private final BrowserSession browser;
    private final HttpProbe http;

    SubjectsPageIT(BrowserSession browser, HttpProbe http) {
        this.browser = browser;
        this.http = http;
    }

    private static String schema(String fields) {
        return "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[" + fields + "]}";
    }

    private void register(String subject, String schema) {
        String body = new JsonObject().put("schema", schema).encode();
        assertThat(http.post("/subjects/" + subject + "/versions", body).status())
                .isEqualTo(200);
    }

    @Test
    void showsWhatHasChangedBetweenVersions() {
        register("compared-value", FIRST);
        register("compared-value", SECOND);

        browser.open("/console/subjects");
        browser.click("td a", "compared-value");

        browser.await(".versions mark.new", "note");
        assertThat(browser.await(".versions pre").getText()).contains("<b>not bold</b>");
        assertThat(browser.obstacles()).as("in light colours").isEmpty();
        browser.screenshot("subject");
        browser.prefer("dark");
        assertThat(browser.faintTexts()).as("in dark colours").isEmpty();
    }

    @Test
    void registersOnlyWhatGoesWithEarlierVersions() {
        register("strict-value", FIRST);
        browser.open("/console/subjects/strict-value");
        browser.press("Register version");
        browser.type("dialog [name=schema]", "\"string\"");
        browser.await("dialog .plan", "not compatible with the existing versions");
        assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();
        browser.screenshot("subject-register");

        browser.type("dialog [name=schema]", SECOND);
        browser.await("dialog .plan", "compatibility level allows this schema");
        browser.press("Register");

        browser.await(".toast", "Version 2 of strict-value");
        assertThat(http.get("/subjects/strict-value/versions").body()).isEqualTo("[1,2]");
    }

    @Test
    void plansNoDeletionThatTheRegistryRejects() {
        register("referenced-value", FIRST);
        JsonObject reference = JsonObject.of("name", "Order", "subject", "referenced-value", "version", 1);
        JsonObject referrer = JsonObject.of("schema", "[\"null\",\"Order\"]", "references", List.of(reference));
        assertThat(http.post("/subjects/referrer-value/versions", referrer.encode())
                        .status())
                .isEqualTo(200);

        browser.open("/console/subjects/referenced-value");
        browser.press("Delete");
        browser.await("dialog .problem", "is referenced by version 1 of subject referrer-value");
        assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();

        browser.open("/console/subjects/referrer-value");
        browser.press("Delete");
        browser.await("dialog .plan", "1 version will be soft-deleted");
        assertThat(http.get("/subjects/referrer-value/versions").body()).isEqualTo("[1]");
    }
}
