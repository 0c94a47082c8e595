package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ApiDescriptionsTest {
    @Test
    void explainsFieldsInStandardTerms() {
        assertThat(described("GET /admin/alerts").getString("description"))
                .contains("- `pending` (legacy name `young`): Pending alerts");
        assertThat(described("GET /topics").containsKey("description")).isFalse();
    }

    @Test
    void listsBothNamesOfAlerts() {
        assertThat(described("GET /admin/alerts").getString("description"))
                .contains("| `group_stalled` | `standstill` |");
    }

    @Test
    void prefersTheExplanationForTheOperation() {
        assertThat(described("GET /admin/dead-letters/{topic}/records").getString("description"))
                .contains("`truncated` (legacy name `cut`): Whether the text");
        assertThat(described("POST /admin/mirrors").getString("description"))
                .contains("`truncated_records` (legacy name `cut`): Number of local records");
    }

    @Test
    void everyListedFieldIsExplainedAndBelongsToAKnownOperation() throws IOException {
        try (InputStream in = ApiDescriptions.class.getResourceAsStream("/openapi/descriptions.json")) {
            JsonObject listed = Buffer.buffer(Objects.requireNonNull(in).readAllBytes())
                    .toJsonObject()
                    .getJsonObject("operationFields");

            assertThat(listed.fieldNames()).isNotEmpty().allSatisfy(name -> {
                JsonObject operation = described(name);
                assertThat(operation.getString("summary")).as(name).isNotBlank();
                assertThat(operation.getString("description")).as(name).doesNotContain("`: null");
            });
        }
    }

    private static JsonObject described(String name) {
        String[] methodAndPath = name.split(" ", 2);
        JsonObject operation = JsonObject.of("parameters", new JsonArray());
        ApiDescriptions.read()
                .addTo(JsonObject.of(
                        methodAndPath[1], JsonObject.of(methodAndPath[0].toLowerCase(Locale.ROOT), operation)));
        return operation;
    }
}
