package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class FieldAliasesTest {
    @Test
    void addsPreferredNamesAtEveryDepthAndKeepsLegacyNames() {
        JsonObject body = aliased("GET /admin/alerts", "{'young': [{'young': true, 'waits_for': null}]}");

        String alerts = "[{'young': true, 'pending': true, 'waits_for': null, 'unavailable_brokers': null}]";
        assertThat(body).isEqualTo(json("{'young': " + alerts + ", 'pending': " + alerts + "}"));
    }

    @Test
    void prefersTheAliasOfTheOperation() {
        assertThat(aliased("GET /admin/groups/{group}/history", "{'trouble': 'timeout'}"))
                .isEqualTo(json("{'trouble': 'timeout', 'failure_reason': 'timeout'}"));
    }

    @Test
    void leavesClientTagsAndExistingFieldsUnchanged() {
        String body = "{'tags': {'why': 'a'}, 'behind': 1, 'lag': 2}";

        assertThat(aliased("GET /admin/groups/{group}/streams", body)).isEqualTo(json(body));
    }

    @Test
    void passesRepliesOfOtherRoutesThrough() {
        ApiReply reply = ApiReply.json(json("{'young': true}"));

        assertThat(FieldAliases.of("GET /topics").addTo(reply)).isSameAs(reply);
    }

    private static JsonObject aliased(String operation, String body) {
        return FieldAliases.of(operation)
                .addTo(ApiReply.json(json(body)))
                .body()
                .toJsonObject();
    }

    private static JsonObject json(String text) {
        return new JsonObject(text.replace('\'', '"'));
    }
}
