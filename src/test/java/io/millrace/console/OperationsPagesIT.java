package io.millrace.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.millrace.testkit.Await;
import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.InstalledFeatures;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The pages for groups, transactions, brokers and alerts, in a real browser. */
@ExtendWith(ConsoleExtension.class)
@Tag("browser")
@Tag("long")
class OperationsPagesIT {
    private static final String TOPIC = "operated";
    private static final String GROUP = "operators";

    private final FatJarNode node;
    private final HttpProbe http;
    private final BrowserSession browser;

    OperationsPagesIT(FatJarNode node, HttpProbe http, BrowserSession browser) {
        this.node = node;
        this.http = http;
        this.browser = browser;
    }

    private void createTopic() {
        Answer created = http.post("/admin/topics", "{\"topic_name\":\"" + TOPIC + "\",\"partitions_count\":1}");
        assertThat(created.status()).as(created.body()).isIn(201, 409);
    }

    private void consumeAndLeave() {
        createTopic();
        http.postKafka("/topics/" + TOPIC, "text", "{\"records\":[{\"value\":\"one\"},{\"value\":\"two\"}]}");
        Map<String, Object> settings =
                Map.of("bootstrap.servers", node.bootstrap(), "group.id", GROUP, "auto.offset.reset", "earliest");
        TopicPartition partition = new TopicPartition(TOPIC, 0);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToEnd(List.of(partition));
            assertThat(consumer.position(partition)).isPositive();
            consumer.commitSync();
        }
    }

    @Test
    void resetsAGroupAfterShowingWhereItsPositionsGo() {
        consumeAndLeave();

        browser.open("/console/groups");
        browser.press(GROUP);
        browser.await(".figure", "Lag");
        browser.await("figure.chart .canvas canvas");
        browser.press("Reset offsets");
        browser.await("dialog [name=to]");
        assertThat(browser.all("dialog .plan")).as("nothing is chosen yet").isEmpty();
        browser.click("dialog [name=to] option", "Earliest offset");
        browser.await("dialog .plan", "will be consumed again");
        assertThat(browser.await("dialog button.primary").isEnabled())
                .as("without the name of the group")
                .isFalse();
        browser.screenshot("group-reset");
        browser.type("dialog [name=confirm]", GROUP);
        browser.press("Reset offsets");
        browser.await(".toast", "Reset 1 offset of " + GROUP);

        assertThat(http.get("/admin/groups/" + GROUP + "/lag").body()).contains("\"committed_offset\":0");
        browser.awaitNo("dialog[open]");
        browser.screenshot("group");
    }

    @Test
    void resetsAGroupThatNeverCommitted() {
        http.createTopic("unread", 1);
        http.produceNumbers("unread", 0, 20);
        Map<String, Object> settings =
                Map.of("bootstrap.servers", node.bootstrap(), "group.id", "newcomers", "enable.auto.commit", "false");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("unread"));
            Await.until(
                    "the consumer has joined",
                    () -> consumer.poll(Duration.ofMillis(50)).isEmpty()
                            && !consumer.assignment().isEmpty());
        }
        browser.open("/console/groups/newcomers");
        browser.press("Reset offsets");
        browser.type("dialog [name=topic]", "unread");
        browser.click("dialog [name=to] option", "Latest offset");
        browser.await("dialog .plan", "20 records will be skipped");
        browser.type("dialog [name=confirm]", "newcomers");
        browser.await("dialog button.primary:enabled");
        http.produceNumbers("unread", 20, 25);

        browser.press("Reset offsets");

        browser.await(".toast", "Reset 1 offset of newcomers");
        assertThat(http.get("/admin/groups/newcomers/lag").body()).contains("\"committed_offset\":20");
    }

    @Test
    void theLagChartHasAPastWhenItIsOpened() {
        consumeAndLeave();
        Await.until(
                "the coordinator remembers two looks at the group",
                () -> http.get("/admin/groups/" + GROUP + "/lag-history")
                                .json()
                                .getJsonArray("time_ms")
                                .size()
                        > 1);
        Instant opened = Instant.now();

        browser.open("/console/groups/" + GROUP);

        browser.until(
                "the chart begins when the page was opened",
                () -> Instant.parse(browser.await(".panel h2 time").getAttribute("datetime"))
                                .isBefore(opened)
                        ? true
                        : null);
        browser.awaitNo(".chart .state");
    }

    @Test
    void findsTheTransactionThatHoldsAGroupBackAndAbortsIt() {
        consumeAndLeave();
        Map<String, Object> settings =
                Map.of("bootstrap.servers", node.bootstrap(), "client.id", "a-shop", "transactional.id", "left-open");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var sent = producer.send(new ProducerRecord<>(TOPIC, "k", "v"));
            producer.flush();
            assertThat(sent).isDone();

            browser.open("/console/groups/" + GROUP);
            browser.await(".figure", "1 blocked by an open transaction");
            browser.screenshot("group-held-back");
            browser.click("td .badge", "1 blocked");
            browser.await("td", "left-open");
            browser.await("td", "a-shop from 127.0.0.1");
            assertThat(
                            browser.script(
                                    "const box = document.querySelector('.table-box'); return box.scrollWidth - box.clientWidth"))
                    .as("pixels of the table that are out of sight")
                    .isEqualTo(0L);
            browser.widen(1100);
            assertThat(
                            browser.script(
                                    "const box = document.querySelector('.table-box').getBoundingClientRect();"
                                            + "return document.querySelector('td button.danger').getBoundingClientRect().right < box.right"))
                    .as("what can be done is in sight in a narrower window")
                    .isEqualTo(true);
            browser.widen(1280);
            browser.press("Abort");
            browser.await("dialog .plan", TOPIC);
            browser.screenshot("transaction-abort");
            browser.press("Abort");
            browser.await(".toast", "aborted");
        }

        assertThat(http.get("/admin/transactions/left-open").json().getBoolean("open"))
                .isFalse();
    }

    @Test
    void changesTheVerticleInstancesOfABroker() {
        http.createTopic("on-a-thread", 1);
        int before = http.get("/admin/brokers/1/instances").json().getInteger("count");

        browser.open("/console/brokers");
        browser.press("Broker 1");
        browser.press("Partition threads");
        browser.await("h2", "partition thread");
        browser.press("Change count");
        browser.type("dialog [name=instances]", Integer.toString(before + 1));
        browser.await("dialog .plan", "will move");
        browser.press("Save");
        browser.await("h2", before + 1 + " partition threads");
        browser.screenshot("broker-instances");

        browser.press("Log directories");
        browser.press("By partition");
        browser.await("td", "-0");
        browser.press("Configuration");
        browser.await("td", "partition.instances");
    }

    private void abandon(String topic, String group, int partitions) {
        http.createTopic(topic, partitions);
        http.produceNumbers(topic, 0, 50 * partitions);
        Answer placed =
                http.post("/admin/groups/" + group + "/reset", "{\"topic\":\"" + topic + "\",\"to\":\"latest\"}");
        assertThat(placed.status()).as(placed.body()).isEqualTo(200);
    }

    @Test
    void shiftsThePositionOfOnePartition() {
        abandon("shifted-page", "shifters", 2);
        browser.open("/console/groups/shifters");
        browser.press("Reset offsets");
        browser.click("dialog [name=partition] option", "1");
        browser.click("dialog [name=to] option", "Shift by");
        browser.type("dialog [name=by]", "-3");
        browser.await("dialog .plan", "1 offset will change");
        browser.await("dialog .plan td", "3 consumed again");
        browser.click("dialog [name=to] option", "Timestamp");
        assertThat(
                        browser.script(
                                "const box = document.querySelector('dialog').getBoundingClientRect();"
                                        + "return document.querySelector('dialog [name=timestamp]').getBoundingClientRect().right < box.right"))
                .as("the field of a time is within its dialog")
                .isEqualTo(true);
        browser.click("dialog [name=to] option", "Shift by");
        browser.type("dialog [name=by]", "-3");
        browser.await("dialog .plan td", "3 consumed again");
        browser.type("dialog [name=confirm]", "shifters");
        browser.press("Reset offsets");
        browser.await(".toast", "1 offset of shifters");

        assertThat(http.get("/admin/groups/shifters/lag").json().getLong("lag")).isEqualTo(3);
    }

    @Test
    void showsTheProductionCheckWithEachFix() {
        browser.open("/console/checklist");

        browser.await("[aria-label='Security findings'] li", "ACLs are not enforced");
        browser.await("[aria-label='Security findings'] code", "systemctl restart millrace");
        browser.screenshot("checklist");
    }

    @Test
    void countsAlertsAndLetsPeopleMuteThem() {
        abandon("lonely", "left-alone", 1);
        http.post("/admin/groups/left-alone/reset", "{\"topic\":\"lonely\",\"to\":\"earliest\"}");

        browser.open("/console/alerts");
        browser.await("[aria-label=Alerts] td", "left-alone");
        browser.await(".nav .tally");
        browser.screenshot("alerts");
        assertThat(browser.obstacles()).isEmpty();
        browser.click("[aria-label=Alerts] tr:has(a[href$=left-alone]) .menu button");
        browser.click(".sheet .item", "For 1 hour");

        browser.await("[aria-label='Muted alerts'] td", "left-alone");
        browser.open("/");
        browser.await("[aria-label='Unhealthy groups'] td", "left-alone");
        assertThat(browser.all(".all-well")).isEmpty();

        http.delete("/admin/groups/left-alone");
        browser.open("/console/alerts");
        browser.await("[aria-label='Other mutes'] td", "left-alone");
        browser.screenshot("alerts-mutes");
        assertThat(browser.obstacles()).isEmpty();
        browser.click("[aria-label='Other mutes'] button", "Unmute");
        Await.until("the mute is gone", () -> !http.get("/admin/alerts").body().contains("left-alone"));
    }

    @Test
    void rejectsAnInvalidWebhookAndShowsAFailingOne() throws Exception {
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        });
        webhook.start();
        String address = "127.0.0.1:" + webhook.getAddress().getPort() + "/hook";
        try {
            browser.open("/console/alerts");
            browser.press("Notifications");
            browser.type("dialog [name=url]", "localhost/hook");
            browser.await("dialog", "must start with http://");
            assertThat(browser.await("dialog button.primary").isEnabled()).isFalse();
            browser.type("dialog [name=url]", "http://" + address);
            browser.await("dialog .plan", "will be set");
            browser.press("Save");
            browser.await("main", "the webhook at 127.0.0.1");
            browser.press("Send test");

            assertThat(browser.await("main .problem", "do not reach the webhook")
                            .getText())
                    .contains("500");
        } finally {
            http.send(
                    "PATCH",
                    "/admin/cluster/configs",
                    "application/json",
                    "{\"configs\":{\"alert.webhook.url\":null}}");
            webhook.stop(0);
        }
    }

    @Test
    void hasWhatMattersInSightOnAPhone() {
        abandon("on-a-phone", "phoners", 1);
        browser.widen(390);
        try {
            browser.open("/console/groups?search=phoners");
            browser.await("td a", "phoners");
            assertThat(browser.script("const box = document.querySelector('.table-box');"
                            + "const lag = [...document.querySelectorAll('th')].find(th => th.textContent.startsWith('Lag'));"
                            + "return lag.getBoundingClientRect().right <= box.getBoundingClientRect().right"))
                    .as("the lag of a group is in sight")
                    .isEqualTo(true);
            browser.press("Menu");
            browser.await(".nav a span", "Transactions");
            browser.press("Messages");
            browser.await("h1", "Messages");

            if (InstalledFeatures.contains("search")) {
                browser.open("/console/messages/on-a-phone?at=0:1");
                browser.await(".detail pre");
                browser.screenshot("message-phone");
                assertThat((Long) browser.script("return Math.round(document.querySelector('.detail').clientHeight)"))
                        .as("height of an opened message")
                        .isGreaterThan(600);
            }
        } finally {
            browser.widen(1280);
        }
    }
}
