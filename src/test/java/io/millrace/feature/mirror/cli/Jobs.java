package io.millrace.feature.mirror.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/** The queue of a share group on the topic {@code orders}, through the application API of one cluster. */
record Jobs(HttpProbe http, String group) {

    private String path() {
        return "/api/v1/topics/orders/queues/" + group;
    }

    JsonObject post(String action, JsonObject body) {
        return ok(http.post(path() + "/" + action, body.encode()));
    }

    JsonObject counts() {
        return Await.until("the counts are known", Await.PATIENCE, () -> http.get(path()), got -> got.status() == 200)
                .json();
    }

    List<JsonObject> failed() {
        return records(ok(http.get(path() + "/failed")));
    }

    /** Receives until it has at least that many jobs. */
    List<JsonObject> receive(int count) {
        List<JsonObject> jobs = new ArrayList<>();
        Await.until(count + " jobs are received", () -> {
            HttpProbe.Answer got = http.post(path() + "/receive?max_records=500&wait_ms=500", "{}");
            if (got.status() != 503) {
                jobs.addAll(records(ok(got)));
            }
            return jobs.size() >= count;
        });
        return jobs;
    }

    void finish(String action, List<JsonObject> jobs, LongPredicate offsets, JsonObject body) {
        List<String> receipts = jobs.stream()
                .filter(job -> offsets.test(job.getLong("offset")))
                .map(job -> job.getString("receipt"))
                .toList();
        if (!receipts.isEmpty()) {
            post(action, body.put("receipts", receipts));
        }
    }

    void accept(List<JsonObject> jobs, LongPredicate offsets) {
        finish("accept", jobs, offsets, new JsonObject());
    }

    void delay(List<JsonObject> jobs, LongPredicate offsets, long delayMs) {
        finish("release", jobs, offsets, JsonObject.of("delay_ms", delayMs));
    }

    static List<Long> offsets(List<JsonObject> jobs) {
        return jobs.stream().map(job -> job.getLong("offset")).sorted().toList();
    }

    private static JsonObject ok(HttpProbe.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json();
    }

    private static List<JsonObject> records(JsonObject page) {
        return page.getJsonArray("records").stream().map(JsonObject.class::cast).toList();
    }
}
