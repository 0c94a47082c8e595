package io.millrace.feature.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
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
        browser.await("dialog .plan", "schema is compatible with");
        browser.press("Register");

        browser.await(".toast", "Version 2 of strict-value");
        assertThat(http.get("/subjects/strict-value/versions").body()).isEqualTo("[1,2]");
    }
}
