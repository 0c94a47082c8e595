package io.millrace.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class ClientSettingsTest {
    private static final Map<String, Object> OF_ADMIN =
            Map.of("bootstrap.servers", "127.0.0.1:1", "request.timeout.ms", 15_000, "default.api.timeout.ms", 15_000);

    @Test
    void limitsOfACommandMakeRoomForThoseThatWereGiven() {
        assertThat(ClientSettings.merge(OF_ADMIN, Map.of("request.timeout.ms", "20000")))
                .containsEntry("default.api.timeout.ms", "20000");
        assertThat(ClientSettings.merge(OF_ADMIN, Map.of("default.api.timeout.ms", "9000")))
                .containsEntry("request.timeout.ms", "9000");
        Map<String, Object> ofProducer = Map.of("request.timeout.ms", 15_000, "delivery.timeout.ms", 30_000);
        assertThat(ClientSettings.merge(ofProducer, Map.of("request.timeout.ms", "60000", "linger.ms", "50")))
                .containsEntry("delivery.timeout.ms", "60050");

        assertThatCode(() -> Admin.create(ClientSettings.merge(OF_ADMIN, Map.of("request.timeout.ms", "20000")))
                        .close())
                .doesNotThrowAnyException();
    }

    @Test
    void namesInOtherLettersAndQuotedValuesAreWhatIsMeant() {
        Map<String, String> written = Map.of(
                "Security.Protocol", "\"SASL_SSL\"",
                "sasl.mechanism", " 'PLAIN' ",
                "ssl.truststore.password", "\"in quotes\" ",
                "schema.registry.url", "\"http://x\"");

        assertThat(ClientSettings.normalize(written))
                .isEqualTo(Map.of(
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "PLAIN",
                        "ssl.truststore.password", "\"in quotes\" ",
                        "schema.registry.url", "\"http://x\""));
    }
}
