package io.millrace.common.config.source;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.ConfigSources;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusedConfigsTest {
    private static ConfigSources with(String variable, String value) {
        return new ConfigSources()
                .environment(Map.of("MILLRACE_" + variable, value))
                .set("listeners=CLIENT://127.0.0.1:9092")
                .set("listener.security.protocol.map=CLIENT:PLAINTEXT,CLIENT2:SSL");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            HTTP_READONLY,                        true,     http.read.only
            DELETE_TOPICS_ENABLE,                 false,    delete.topic.enable
            LISTENER_NAME_CLEINT_SSL_CLIENT_AUTH, required, listener.name.client.ssl.client.auth
            """)
    void rejectsTypoThatRemovesAProtection(String variable, String value, String intended) {
        assertThatThrownBy(with(variable, value)::load).hasMessageContainingAll(variable, intended);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            DELETE_TOPICS_ENABLE,                     true
            LISTENER_NAME_CLIENT2_SSL_CLIENT_AUTH,    required
            LISTENER_NAME_CONTROLLER_SSL_CLIENT_AUTH, required
            """)
    void acceptsUnusedConfigThatProtectsNothingHere(String variable, String value) {
        assertThatCode(with(variable, value)::load).doesNotThrowAnyException();
    }
}
