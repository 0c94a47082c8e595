package io.millrace.security.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JaasParserTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "user_jörg=\"sésame\"",
                "user_山田=\"x\"",
                "\"user_ann@example.org\"=\"x\"",
                "user_ann=\"\\a\\b\\t\\n\\v\\f\\r\"",
                "user_ann=\"\\\\t \\\" \\q \\$1\"",
                "user_ann=\"\\0 \\101 \\1011 \\477 \\8\"",
                "user_ann='a \"b\"' /* c */ user_bob=plain"
            })
    void readsOptionsAsKafkaDoes(String options) {
        String text = "org.apache.kafka.common.security.plain.PlainLoginModule required " + options + ";";
        Map<String, ?> expected = JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(text)))
                .configurationEntries()
                .get(0)
                .getOptions();

        assertThat(JaasParser.module(text).options()).isNotEmpty().isEqualTo(expected);
    }
}
