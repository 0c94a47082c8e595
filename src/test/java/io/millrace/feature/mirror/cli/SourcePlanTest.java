package io.millrace.feature.mirror.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.mirror.http.LinkPlan;
import io.millrace.feature.mirror.http.NewLink;
import io.millrace.http.json.ApiJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourcePlanTest {
    @Test
    void namesTopicsThatTheOtherClusterDoesNotHave() {
        JsonObject found = new JsonObject()
                .put(
                        "topics",
                        new JsonArray().add(topic("orders")).add(topic("state").put("error", "no right")))
                .put("groups", new JsonArray());
        JsonObject link = new JsonObject()
                .put("source", new JsonObject().put("bootstrap.servers", "kafka:9092"))
                .put("topics", JsonArray.of("orders", "state", "ordres", "pay*"));

        assertThat(lines(found, link))
                .filteredOn(line -> line.contains("does not exist"))
                .singleElement()
                .asString()
                .contains("ordres");
    }

    @Test
    void saysWhatElseComesAndWhoHasToBeMadeHere() {
        JsonObject found = new JsonObject()
                .put("topics", JsonArray.of(topic("orders")))
                .put("groups", new JsonArray())
                .put("rules", 3)
                .put("quotas", 1)
                .put("users", JsonArray.of("ann", "bob"));
        JsonObject link = new JsonObject()
                .put("source", new JsonObject().put("bootstrap.servers", "kafka:9092"))
                .put("rules", true)
                .put("quotas", true);

        assertThat(lines(found, link))
                .anyMatch(line -> line.startsWith("3 ACLs"))
                .anyMatch(line -> line.startsWith("Quotas") && line.contains("1 client"))
                .anyMatch(line -> line.startsWith("Users will not be mirrored") && line.endsWith("ann, bob"));
    }

    @Test
    void showsTheSizeAsALowerBoundIfThatOfATopicIsUnknown() {
        JsonObject found = new JsonObject()
                .put("topics", JsonArray.of(topic("orders").put("bytes", 2_000), topic("refunds")))
                .put("groups", new JsonArray());
        JsonObject link = new JsonObject().put("source", new JsonObject().put("bootstrap.servers", "kafka:9092"));

        assertThat(lines(found, link).get(0)).contains("at least 2.0 KB");
    }

    private static List<String> lines(JsonObject plan, JsonObject link) {
        return SourcePlan.of(ApiJson.convert(plan, LinkPlan.class)).lines(ApiJson.convert(link, NewLink.class));
    }

    private static JsonObject topic(String name) {
        return new JsonObject().put("topic", name).put("partitions", 1);
    }
}
