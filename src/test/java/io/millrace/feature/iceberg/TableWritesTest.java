package io.millrace.feature.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableWritesTest {
    private static final String TABLES = "/iceberg/v1/namespaces/topics/tables";
    private static final String WHY = "Tables are read-only. To add rows, produce to the topic";

    @Test
    void sayToEnginesWhatTablesAreWrittenBy(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home)) {
            assertThat(node.http().get("/iceberg/v1/config").body())
                    .as("clients who are not told so do not even ask")
                    .contains("POST /v1/{prefix}/namespaces/{namespace}/tables");

            for (Answer answer : new Answer[] {
                node.http().post(TABLES, "{\"name\":\"fresh\"}"),
                node.http().post(TABLES + "/orders", "{}"),
                node.http().delete(TABLES + "/orders?purgeRequested=true"),
                node.http().post("/iceberg/v1/namespaces", "{}"),
                node.http().post("/iceberg/v1/tables/rename", "{}")
            }) {
                assertThat(answer.status()).isEqualTo(405);
                assertThat(answer.json().getJsonObject("error").getString("type"))
                        .isEqualTo("UnsupportedOperationException");
                assertThat(answer.json().getJsonObject("error").getString("message"))
                        .startsWith(WHY);
            }
        }
    }

    @Test
    void sayItAlsoToWhoPutsFilesFirst(@TempDir Path home) throws Exception {
        try (HttpNode node = HttpNode.start(home, "http.login", "true")) {
            Answer file = node.http()
                    .send("PUT", "/iceberg/files/orders/1/data/1.parquet", "application/octet-stream", "PAR1");
            Answer several = node.http().send("POST", "/iceberg?delete", "application/xml", "<Delete/>");

            assertThat(file.status()).isEqualTo(405);
            assertThat(file.mediaType()).isEqualTo("application/xml");
            assertThat(file.body()).contains("<Code>MethodNotAllowed</Code><Message>" + WHY);
            assertThat(several.body()).contains(WHY);
            assertThat(node.http().post(TABLES, "{}").status())
                    .as("the catalog asks who it is first")
                    .isEqualTo(401);
        }
    }
}
