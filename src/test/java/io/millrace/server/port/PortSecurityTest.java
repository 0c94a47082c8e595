package io.millrace.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortSecurityTest {
    private static final String JAAS =
            "org.apache.kafka.common.security.plain.PlainLoginModule required user_admin=\"secret\";";

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
                    SASL_PLAINTEXT://127.0.0.1:9092                              | true  | -   | true
                    SASL_PLAINTEXT://127.0.0.1:9092                              | true  | yes | false
                    SASL_PLAINTEXT://127.0.0.1:9092                              | false | -   | false
                    SASL_PLAINTEXT://127.0.0.1:9092,PLAINTEXT://127.0.0.1:9093   | true  | -   | false
                    """)
    void saysWhenNobodyCanLogIn(String listeners, String httpLogin, String user, boolean warns) throws Exception {
        BrokerConfig config =
                BrokerConfig.defaults().with("listeners", listeners).with("http.login", httpLogin);
        config = user == null ? config : config.with("listener.name.sasl_plaintext.plain.sasl.jaas.config", JAAS);

        assertThat(new PortSecurity(config, SystemClock.INSTANCE).warning().isPresent())
                .isEqualTo(warns);
    }
}
