package io.millrace.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InstalledFeatures;
import io.millrace.testkit.RequiresFeature;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Addresses and forms as people mistype them: each page says what happened, and what to do. */
@ExtendWith(ConsoleExtension.class)
@Tag("browser")
@Tag("long")
class MistakesIT {
    private static final String TOPIC = "mistaken-orders";

    private final BrowserSession browser;

    MistakesIT(BrowserSession browser) {
        this.browser = browser;
    }

    @BeforeAll
    static void fill(HttpProbe http) {
        http.createTopic(TOPIC, 2);
        http.produceNumbers(TOPIC, 0, 10);
        http.post("/admin/groups/mistaken-billing/reset", "{\"topic\":\"" + TOPIC + "\",\"to\":\"earliest\"}");
        http.post(
                "/admin/topics",
                "{\"topic_name\":\"mistaken-letters\",\"configs\":{\"errors.deadletterqueue.group.enable\":\"true\"}}");
        if (InstalledFeatures.contains("schemas")) {
            http.post("/subjects/mistaken-value/versions", "{\"schema\":\"\\\"string\\\"\"}");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics/Mistaken-Orders        | Topic “Mistaken-Orders” not found         | topics/mistaken-orders
            topics/mistaken-ordres        | Topic “mistaken-ordres” not found         | topics/mistaken-orders
            messages/mistaken-order       | Topic “mistaken-order” not found          | messages/mistaken-orders
            partitions/MISTAKEN-orders/1  | Topic “MISTAKEN-orders” not found         | partitions/mistaken-orders/1
            groups/mistaken-biling        | Group “mistaken-biling” not found         | groups/mistaken-billing
            """)
    void offersWhatWasMeant(String address, String sentence, String meant) {
        assumeTrue(InstalledFeatures.servesPage("/console/" + address));
        browser.open("/console/" + address);

        browser.await(".state strong", sentence);
        browser.await(".state p", "Did you mean");
        browser.screenshot("mistake-" + address.replace('/', '-'));
        browser.click(".state p a");

        browser.awaitNo(".state.wrong");
        assertThat(browser.address()).isEqualTo("/console/" + meant);
    }

    @ParameterizedTest
    @RequiresFeature("queues")
    @CsvSource(delimiter = '|', textBlock = """
            dead-letters/mistakenletters  | Topic “mistakenletters” not found         | dead-letters/mistaken-letters
            """)
    void suggestsTheDlqTopic(String address, String sentence, String meant) {
        offersWhatWasMeant(address, sentence, meant);
    }

    @Test
    @RequiresFeature("schemas")
    void suggestsASimilarSubject() {
        offersWhatWasMeant("subjects/Mistaken-value", "Subject “Mistaken-value” not found", "subjects/mistaken-value");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics/nothing-like-it                     | Topic “nothing-like-it” not found
            partitions/mistaken-orders/9               | has partitions 0 to 1
            partitions/mistaken-orders/first           | has partitions 0 to 1
            brokers/77                                 | Current brokers: Broker 1
            tpics                                      | Page not found
            Topics/mistaken-orders?tab=Settings        | retention.ms
            topics/mistaken-orders?tab=nonsense        | End offset
            groups/mistaken-billing?tab=nonsense       | Lag
            brokers/1?tab=nonsense                     | Load
            access?tab=nonsense                        | Users
            messages/mistaken-orders?mode=nonsense     | order
            messages/mistaken-orders?partitions=9      | partition
            messages/mistaken-orders?partitions=x      | partition
            messages/mistaken-orders?from=yesterday    | from
            messages/mistaken-orders?at=0:999          | 999
            messages/mistaken-orders?at=nowhere        | 10 matches
            messages/mistaken-orders?filter=value+%3E  | filter
            partitions?state=nonsense                  | mistaken-orders
            subjects/mistaken-value?version=99         | version
            """)
    void saysWhatIsThere(String address, String words) {
        assumeTrue(InstalledFeatures.servesPage("/console/" + address));
        browser.open("/console/" + address);

        browser.await("main", words);
        browser.awaitNo("main .spin");
        browser.screenshot("mistake-" + address.replaceAll("\\W+", "-"));
    }

    @ParameterizedTest
    @RequiresFeature("queues")
    @CsvSource(delimiter = '|', textBlock = """
            dead-letters/mistaken-letters?filter=%28%28 | filter
            dead-letters/mistaken-orders               | is not a DLQ topic
            """)
    void explainsInvalidDlqAddresses(String address, String words) {
        saysWhatIsThere(address, words);
    }

    @Test
    void aFieldSaysWhichNumberItTakes() {
        browser.open("/console/topics");
        browser.press("Create topic");
        browser.type("dialog [name=name]", "numbered");
        browser.type("dialog [name=partitions]", "-");

        browser.await("dialog small.wrong", "a whole number of at least 1");
        browser.type("dialog [name=partitions]", "2");

        browser.awaitNo("dialog small.wrong");
        browser.await("dialog .plan h3", "2 partitions");
    }
}
