package io.millrace.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every page in both themes, looked at by axe-core. */
@ExtendWith(ConsoleExtension.class)
@Tag("browser")
@Tag("long")
class AccessibilityIT {
    private static final String TOPIC = "looked-at";

    private static final int PHONE_PX = 390;
    private static final int DESK_PX = 1280;

    private final BrowserSession browser;

    AccessibilityIT(BrowserSession browser) {
        this.browser = browser;
    }

    @BeforeAll
    static void create(HttpProbe http) {
        http.createTopic(TOPIC, 4);
        http.postKafka("/topics/" + TOPIC, "json", "{\"records\":[{\"key\":\"k\",\"value\":{\"n\":1}}]}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/console/topics",
                "/console/topics/" + TOPIC,
                "/console/topics/" + TOPIC + "?tab=partitions",
                "/console/topics/" + TOPIC + "?tab=groups",
                "/console/topics/" + TOPIC + "?tab=settings",
                "/console/partitions",
                "/console/partitions?state=hot",
                "/console/partitions?state=leaderless",
                "/console/partitions/" + TOPIC + "/0",
                "/console/messages",
                "/console/messages/" + TOPIC,
                "/console/messages/" + TOPIC + "?fields=value.n&at=0:0",
                "/console/groups",
                "/console/queues",
                "/console/dead-letters",
                "/console/clients",
                "/console/topic-activity",
                "/console/deleted-topics",
                "/console/transactions",
                "/console/subjects",
                "/console/brokers",
                "/console/brokers/1",
                "/console/brokers/1?tab=settings",
                "/console/access",
                "/console/access?tab=tokens",
                "/console/access?tab=rules",
                "/console/alerts",
                "/console/checklist",
                "/console/no-such-page",
            })
    void nothingKeepsPeopleFromUsingIt(String page) {
        assumeTrue(InstalledFeatures.servesPage(page));
        browser.open(page);
        browser.awaitNo(".spin");

        assertThat(browser.obstacles()).as("in light colours").isEmpty();
        browser.prefer("dark");
        assertThat(browser.faintTexts()).as("in dark colours").isEmpty();

        browser.screenshot("page" + page.replaceAll("[^a-z]+", "-") + "-dark");

        browser.widen(PHONE_PX);
        try {
            assertThat(browser.script("return document.documentElement.scrollWidth"))
                    .as("nothing is beside the page of a phone")
                    .isEqualTo((long) PHONE_PX);
        } finally {
            browser.widen(DESK_PX);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Delete", "Add partitions", "Empty"})
    void nothingKeepsPeopleFromUsingADialog(String action) {
        browser.open("/console/topics/" + TOPIC);
        browser.press(action);
        browser.await("dialog .plan");

        assertThat(browser.obstacles()).as("in light colours").isEmpty();
        browser.prefer("dark");
        assertThat(browser.faintTexts()).as("in dark colours").isEmpty();
    }
}
