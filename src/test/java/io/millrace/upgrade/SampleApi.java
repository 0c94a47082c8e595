package io.millrace.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;

/** Sends the HTTP requests of a sample to a broker of any version. Repeats a request after a 503, which a restart can cause. */
record SampleApi(FatJarNode node) {
    JsonObject get(String path) {
        return send("GET", path, "");
    }

    JsonObject post(String path, String body, String... headers) {
        return send("POST", path, body, headers);
    }

    private JsonObject send(String method, String path, String body, String... headers) {
        Answer answer = Await.until(
                path + " is available",
                Await.PATIENCE,
                () -> HttpProbe.unvalidated(node.http())
                        .send(method, path, body.isEmpty() ? "" : "application/json", body, headers),
                response -> response.status() != 503);
        assertThat(answer.status()).as("%s: %s", path, answer.body()).isBetween(200, 204);
        return answer.body().isEmpty() ? new JsonObject() : answer.json();
    }
}
