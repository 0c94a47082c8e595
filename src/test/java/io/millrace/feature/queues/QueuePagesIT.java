package io.millrace.feature.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.queues.ordering.OrderedWorkers;
import io.millrace.testkit.Await;
import io.millrace.testkit.BrowserSession;
import io.millrace.testkit.Clients;
import io.millrace.testkit.ConsoleExtension;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** DLQ records and blocking keys in the console. */
@ExtendWith(ConsoleExtension.class)
@Tag("browser")
@Tag("long")
class QueuePagesIT {
    private static final String LETTERS = "dlq.clerks";

    private final FatJarNode node;
    private final HttpProbe http;
    private final BrowserSession browser;

    QueuePagesIT(FatJarNode node, HttpProbe http, BrowserSession browser) {
        this.node = node;
        this.http = http;
        this.browser = browser;
    }

    private void giveUpThree() throws Exception {
        http.createTopic("forms", 1);
        http.produceNumbers("forms", 0, 5);
        Answer created = http.post(
                "/admin/topics",
                "{\"topic_name\":\"" + LETTERS
                        + "\",\"partitions_count\":1,\"configs\":{\"errors.deadletterqueue.group.enable\":\"true\"}}");
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            ConfigEntry place = new ConfigEntry("errors.deadletterqueue.topic.name", LETTERS);
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, "clerks"),
                            List.of(new AlterConfigOp(place, OpType.SET))))
                    .all()
                    .get();
        }
        Answer given = http.post(
                "/admin/groups/clerks/dead-letters",
                "{\"topic\":\"forms\",\"partition\":0,\"offsets\":[1,2,4],\"error\":\"no <i>stamp</i>\"}");
        assertThat(given.status()).as(given.body()).isEqualTo(200);
    }

    @Test
    void createsAndDeletesAQueue() {
        browser.open("/console/queues");
        browser.press("Create queue");
        browser.type("input[name=name]", "invoices");
        browser.type("input[name=backoff]", "10");
        browser.await(".plan", "share.retry.backoff.ms=10000");
        browser.click("dialog button[type=submit]:enabled");
        browser.await("a", "invoices");
        assertThat(browser.obstacles()).isEmpty();
        browser.screenshot("queues");

        browser.open("/console/groups/invoices");
        browser.press("Delete");
        browser.await(".plan", "the next worker gets all jobs in the topic again");

        browser.open("/console/queues?search=invoices");
        browser.press("Delete");
        browser.await(".plan", "Delete topic invoices");
        browser.type("input[name=confirm]", "invoices");
        browser.click("dialog button[type=submit]:enabled");

        Await.until(
                "the queue is deleted", () -> http.get("/admin/queues/invoices").status() == 404);
    }

    @Test
    void namesTheKeysThatFillTheLookAhead() throws Exception {
        http.createTopic("transfers", 1);
        OrderedWorkers.configure(node.bootstrap(), "tellers", Map.of());
        try (var producer = Clients.producer(node.bootstrap(), Map.of());
                var consumer = Clients.shareConsumer(
                        node.bootstrap(), Map.of("group.id", "tellers", "client.id", "teller-1"))) {
            for (int record = 0; record < 12_000; record++) {
                var _ = producer.send(new ProducerRecord<>(
                        "transfers", record % 10 > 1 ? "<b>acme</b>" : "account-" + record % 3, "v"));
            }
            producer.flush();
            consumer.subscribe(List.of("transfers"));
            Await.until(
                    "records arrive",
                    () -> !consumer.poll(Duration.ofSeconds(1)).isEmpty());

            browser.open("/console/groups/tellers?tab=shares");

            browser.await("td code", "<b>acme</b>");
            browser.await("td a", "transfers-0, offset 2");
            browser.await(".panel", "Look-ahead full in 1 partition");
            browser.screenshot("blocking-keys");
            assertThat(browser.obstacles()).isEmpty();
        }
    }

    @Test
    void setsTheDlqOfAGroupAndMovesABlockingRecordThere() throws Exception {
        http.createTopic("loans", 1);
        http.produceNumbers("loans", 0, 1);
        http.produceNumbers("loans", 0, 1);
        OrderedWorkers.configure(node.bootstrap(), "lenders", Map.of());
        String queue = "/api/v1/topics/loans/queues/lenders/";
        String receipt = http.post(queue + "receive", "")
                .json()
                .getJsonArray("records")
                .getJsonObject(0)
                .getString("receipt");
        http.post(queue + "release", "{\"receipts\":[\"" + receipt + "\"],\"delay_ms\":3600000}");

        browser.open("/console/groups/lenders?tab=settings");
        browser.await("td code", "share.ordering");
        browser.click("button[aria-label='Edit errors.deadletterqueue.topic.name']");
        browser.type("dialog input[name=value]", "dlq.lenders");
        browser.await("dialog .plan", "dlq.lenders is not usable as a DLQ yet");
        browser.press("Save");
        browser.await("td code", "dlq.lenders");
        browser.screenshot("group-configs");
        http.post(
                "/admin/topics",
                "{\"topic_name\":\"dlq.lenders\",\"configs\":{\"errors.deadletterqueue.group.enable\":\"true\"}}");
        browser.open("/console/groups/lenders");
        browser.press("Move to DLQ");
        browser.await("dialog .plan", "unblocks 1 later record");
        browser.screenshot("move-to-dlq");
        browser.press("Move record");

        browser.await(".toast", "Moved offset 0 of loans-0");
        assertThat(http.post(queue + "receive", "").body()).contains("\"offset\":1");
    }

    @Test
    void showsTheCountsAndFailedJobsOfAQueue() throws Exception {
        http.createTopic("emails", 1);
        http.produceNumbers("emails", 0, 7);
        String queue = "/api/v1/topics/emails/queues/senders/";
        List<String> receipts = http.post(queue + "receive?max_records=4", "").json().getJsonArray("records").stream()
                .map(record -> "{\"receipts\":[\"" + ((JsonObject) record).getString("receipt") + "\"]")
                .toList();
        http.post(queue + "accept", receipts.get(0) + "}");
        http.post(queue + "release", receipts.get(1) + ",\"delay_ms\":3600000}");
        http.post(queue + "reject", receipts.get(2) + ",\"reason\":\"no <i>address</i>\"}");
        http.post(queue + "extend", receipts.get(3) + ",\"lock_ms\":3600000}");

        browser.open("/console/groups/senders");

        browser.await("td", "no <i>address</i>");
        browser.await(".legend li", "total");
        browser.await(".figure", "0/s added");
        browser.screenshot("queue");
        assertThat(browser.obstacles()).isEmpty();
        browser.press("Redrive");
        browser.await("dialog .plan", "Nothing is copied");
        browser.click("dialog button[type=submit]:enabled");
        browser.await(".toast", "1 job redriven");
    }

    @Test
    void redrivesOnlyTheRecordsOfItsPlanAndCopiesOnlyAfterShowingIt() {
        String queue = "/api/v1/topics/parcels/queues/packers";
        http.createTopic("parcels", 1);
        reject(queue, 0);
        browser.open("/console/dead-letters/dlq.queue.packers");
        browser.await(".page-head", "1 unresolved record");
        browser.press("Redrive all");
        browser.await("dialog .plan", "1 record will be redriven");
        reject(queue, 1);
        browser.click("dialog button[type=submit]:enabled");
        browser.await(".ribbon", "Redrive complete");
        assertThat(http.get("/admin/dead-letters/dlq.queue.packers/redrive")
                        .json()
                        .getInteger("redriven"))
                .isEqualTo(1);
        String receipt = http.post(queue + "/receive", "{}")
                .json()
                .getJsonArray("records")
                .getJsonObject(0)
                .getString("receipt");
        http.post(queue + "/accept", JsonObject.of("receipts", List.of(receipt)).encode());

        browser.open("/console/groups/packers");
        browser.await("td", "parcels-0, offset 1");
        browser.press("Redrive");
        browser.await("dialog .plan", "Nothing is copied");
        http.post("/admin/topics/parcels/empty", "");
        browser.click("dialog button[type=submit]:enabled");
        browser.await("dialog", "only be redriven as a copy");
        browser.press("Cancel");
        browser.press("Redrive");
        browser.await("dialog .plan", "Every group that reads the topic gets the copy");
        browser.click("dialog button[type=submit]:enabled");
        browser.await(".toast", "1 job redriven");
    }

    private void reject(String queue, int failedBefore) {
        http.produceNumbers("parcels", 0, 1);
        String receipt = browser.until("no job is delivered", () -> {
            JsonArray jobs =
                    http.post(queue + "/receive?wait_ms=1000", "{}").json().getJsonArray("records");
            return jobs.isEmpty() ? null : jobs.getJsonObject(0).getString("receipt");
        });
        http.post(queue + "/reject", JsonObject.of("receipts", List.of(receipt)).encode());
        Await.until(
                "the job has failed",
                () -> http.get(queue + "/failed").json().getJsonArray("records").size() > failedBefore);
    }

    private void fail(List<Integer> offsets, String error) {
        Answer written = http.post(
                "/admin/groups/scribes/dead-letters",
                JsonObject.of("topic", "drafts", "partition", 0, "offsets", offsets, "error", error)
                        .encode());
        assertThat(written.status()).as(written.body()).isEqualTo(200);
    }

    @Test
    void actsOnExactlyTheRecordsThatAreShownOrSelected() throws Exception {
        String dlq = "dlq.queue.scribes";
        http.createTopic("drafts", 1);
        http.produceNumbers("drafts", 0, 14);
        http.send(
                "PATCH",
                "/admin/groups/scribes/configs",
                "application/json",
                JsonObject.of("configs", Map.of("errors.deadletterqueue.topic.name", dlq))
                        .encode());
        fail(List.of(0, 1, 2), "");
        fail(List.of(3, 4, 5, 6, 7, 8, 9, 10, 11), "a \"quoted\" \\ error\n\twith a trace");
        browser.open("/console/dead-letters/" + dlq);
        browser.click("input[aria-label='Select 0:5']");

        browser.click(".panel tbody tr:has(td .quiet) button", "Show");
        browser.await(".bar", "1 selected, of which 1 not in this list");
        browser.press("Clear selection");
        browser.press("Discard matching");
        browser.await("dialog .plan", "3 records");
        fail(List.of(12), "");
        browser.type("dialog input", dlq);
        browser.press("Discard");
        browser.await(".toast", "3 records discarded");
        browser.await(".page-head", "10 unresolved records");

        browser.click(".panel button", "Show");
        browser.await("td", "drafts-0, offset 11");
        browser.press("Redrive matching");
        browser.type("dialog input[name=rate]", "3");
        browser.await("dialog .plan", "9 records will be redriven");
        browser.press("Redrive");
        browser.await(".ribbon", "Redrive complete");
        browser.await(".state", "No unresolved records");
        browser.await(".page-head", "1 unresolved record");
    }

    @Test
    void aGroupThatRejectsAllItsJobsDoesNotLookHealthy() {
        String queue = "/api/v1/topics/refused/queues/refusers";
        http.createTopic("refused", 1);
        http.produceNumbers("refused", 0, 1);
        String receipt = browser.until("no job is delivered", () -> {
            JsonArray jobs =
                    http.post(queue + "/receive?wait_ms=1000", "{}").json().getJsonArray("records");
            return jobs.isEmpty() ? null : jobs.getJsonObject(0).getString("receipt");
        });

        http.post(queue + "/reject", JsonObject.of("receipts", List.of(receipt)).encode());

        browser.open("/console/groups?search=refusers");
        browser.await("td .badge.warn", "failed jobs");
        browser.press("refusers");
        browser.await(".page-head .badge.warn", "failed jobs");
    }

    @Test
    void lettersStandBesideTheirErrorsAndGoBackOrOut() throws Exception {
        giveUpThree();

        browser.open("/console/dead-letters");
        browser.click("td a", LETTERS);
        browser.await("td", "no <i>stamp</i>");
        browser.await("td", "forms-0, offset 4");
        assertThat(browser.obstacles()).isEmpty();

        browser.click("input[aria-label='Select 0:0']");
        browser.press("Redrive 1 selected");
        browser.await("dialog .plan", "1 record will be redriven");
        browser.press("Redrive");
        browser.await(".toast", "1 record redriven");
        browser.await(".page-head", "2 unresolved records");

        browser.press("Discard all");
        browser.await("dialog .plan", "2 records");
        browser.type("dialog input", LETTERS);
        browser.press("Discard");
        browser.await(".toast", "2 records discarded");
        browser.await(".state", "No unresolved records");
        browser.screenshot("dead-letters");
    }
}
