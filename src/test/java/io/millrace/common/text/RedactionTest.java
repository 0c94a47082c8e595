package io.millrace.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactionTest {
    private final Redaction redaction = new Redaction(List.of("known-CANARY", "1"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rejected known-CANARY twice",
                "smtp://ann:CANARY@mail:25",
                "https://ann:p@CANARY/x@host/path",
                "https://host/path?sig=CANARY",
                "required username=\"ann\" password=\"a \\\" CANARY\";",
                "clientSecret='a CANARY'",
                "{\"access_token\": \"CANARY\"}",
                "aws.secret.access.key = CANARY",
                "Authorization: Bearer CANARY0123456789abc",
                "eyJhbGciOiJSUzI1.CANARY.CANARY",
                "-----BEGIN PRIVATE KEY-----\nCANARY\n-----END PRIVATE KEY-----"
            })
    void hidesSecrets(String text) {
        assertThat(redaction.apply(text)).contains(Redaction.HIDDEN).doesNotContain("CANARY");
    }

    @Test
    void leavesOrdinaryTextAlone() {
        String text = "Broker 1 listens on SASL_SSL://host:9092. Invalid password: try again.";

        assertThat(redaction.apply(text)).isEqualTo(text);
    }
}
