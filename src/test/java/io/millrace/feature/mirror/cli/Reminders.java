package io.millrace.feature.mirror.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.CommittedReader;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;

/** The schedule topic {@code later} and its target {@code reminders} on one cluster. A record's value is also its ID. */
record Reminders(HttpProbe http, String bootstrap) {

    static Reminders create(HttpProbe http, String bootstrap) {
        http.createTopic("reminders", 1);
        HttpProbe.Answer created = http.post("/admin/topics", """
                {"topic_name":"later","partitions_count":1,"configs":{"schedule.target":"reminders",
                "schedule.max.delay.ms":"7200000","segment.bytes":"1073741824"}}""");
        assertThat(created.status()).as(created.body()).isLessThan(300);
        return new Reminders(http, bootstrap);
    }

    void schedule(String id, String field, String when) {
        JsonObject record = JsonObject.of("value", id, "schedule_id", id, field, when);
        HttpProbe.Answer sent = http.postKafka(
                "/topics/later",
                "json",
                JsonObject.of("records", List.of(record)).encode());
        assertThat(sent.status()).as(sent.body()).isEqualTo(200);
    }

    HttpProbe.Answer cancel(String id) {
        return http.delete("/admin/schedules/later?id=" + id);
    }

    void awaitPending(String... ids) {
        Await.untilAsserted(
                "the pending records are listed", () -> assertThat(pending()).containsExactlyInAnyOrder(ids));
    }

    /** Replaces the record {@code filler} until the cleaner has left only the pending records before it. */
    void awaitCleaned(String... pending) throws Exception {
        try (Admin admin = Clients.admin(bootstrap)) {
            TwoClusters.configure(admin, ConfigResource.Type.TOPIC, "later", "segment.ms", "100");
        }
        Await.untilAsserted("the log is cleaned", () -> {
            schedule("filler", "deliver_after", "1h");
            assertThat(CommittedReader.read(bootstrap, "later", 1))
                    .filteredOn(value -> !"\"filler\"".equals(value))
                    .hasSameSizeAs(pending);
        });
    }

    List<String> delivered() {
        return CommittedReader.read(bootstrap, "reminders", 1).stream()
                .map(json -> json.replace("\"", ""))
                .toList();
    }

    /** Returns all delivered records, once one is among them. */
    List<String> awaitDelivered(String id) {
        return Await.until(id + " is delivered", Await.PATIENCE, this::delivered, all -> all.contains(id));
    }

    private List<String> pending() {
        HttpProbe.Answer page = http.get("/admin/schedules/later");
        assertThat(page.status()).as(page.body()).isEqualTo(200);
        return page.json().getJsonArray("records").stream()
                .map(record -> ((JsonObject) record).getString("id"))
                .toList();
    }
}
