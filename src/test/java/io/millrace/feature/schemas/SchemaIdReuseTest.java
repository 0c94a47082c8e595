package io.millrace.feature.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Clients;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RegistryProbe;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A schema ID is not assigned again after the registry's topic was deleted. */
class SchemaIdReuseTest {
    @Test
    void continuesAfterItsOwnIdsAndThoseOfAnotherRegistry(@TempDir Path home) throws Exception {
        try (HttpNode broker = HttpNode.start(home);
                var producer = Clients.producer(broker.bootstrap(), Map.of())) {
            RegistryProbe registry = new RegistryProbe(broker.http());
            registry.register("a", "\"int\"");
            JsonObject key = JsonObject.of("keytype", "SCHEMA", "subject", ":.other:a", "version", 1, "magic", 1);
            JsonObject value = JsonObject.of(
                    "subject", ":.other:a", "version", 1, "id", 40, "schema", "\"int\"", "deleted", false);
            producer.send(new ProducerRecord<>("_schemas", key.encode(), value.encode()))
                    .get();
            assertThat(registry.register("b", "\"long\"")).isEqualTo(2);
            broker.http()
                    .send(
                            "PATCH",
                            "/admin/topics/_schemas/configs",
                            "application/json",
                            "{\"configs\":{\"state.protection.enable\":\"false\"}}");

            assertThat(broker.http()
                            .delete("/admin/topics/_schemas?dry_run=true")
                            .body())
                    .contains("3 schema versions in 3 subjects");
            assertThat(broker.http().delete("/admin/topics/_schemas").status()).isEqualTo(200);
        }

        try (HttpNode broker = HttpNode.start(home)) {
            RegistryProbe registry = new RegistryProbe(broker.http());
            assertThat(registry.register("c", "\"string\"")).isEqualTo(3);
            assertThat(registry.register(":.other:c", "\"string\"")).isEqualTo(41);
            assertThat(registry.get("/schemas/ids/1").status()).isEqualTo(404);
        }
    }
}
