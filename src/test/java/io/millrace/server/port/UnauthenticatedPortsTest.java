package io.millrace.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.http.HealthCheck;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnauthenticatedPortsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
                    127.0.0.1:5701,127.0.0.1:5702 | -                  | -      | false
                    10.0.0.1:5701,10.0.0.2:5701   | -                  | -      | true
                    10.0.0.1:5701,10.0.0.2:5701   | cluster.ca         | ca.pem | false
                    10.0.0.1:5701,10.0.0.2:5701   | cluster.listen     | 127.0.0.1:5701 | false
                    10.0.0.1:5701,10.0.0.2:5701   | cluster.tls.keystore.location | node.pem | false
                    10.0.0.1:5701,10.0.0.2:5701   | security.open.acknowledged    | true     | false
                    -                             | -                  | -      | false
                    """)
    void thePortBetweenNodesIsOpenWithoutKeys(String cluster, String key, String value, boolean open) {
        BrokerConfig config = BrokerConfig.defaults();
        config = cluster == null ? config : config.with("cluster", cluster);
        config = key == null ? config : config.with(key, value);

        assertThat(UnauthenticatedPorts.healthChecks(config))
                .extracting(HealthCheck::name)
                .hasSize(open ? 1 : 0);
        assertThat(UnauthenticatedPorts.healthChecks(config)).allMatch(HealthCheck::healthy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    PLAINTEXT://127.0.0.1:9092                            | false | listener PLAINTEXT, HTTP
                    SASL_SSL://127.0.0.1:9092,PLAINTEXT://127.0.0.1:9093  | true  | listener PLAINTEXT
                    SASL_PLAINTEXT://127.0.0.1:9092                       | true  | ''
                    SSL://127.0.0.1:9092                                  | true  | ''
                    """)
    void somePortsLetPeopleInWithoutALogin(String listeners, String httpLogin, String open) {
        BrokerConfig config = BrokerConfig.defaults()
                .with("listeners", listeners)
                .with("http.login", httpLogin)
                .with("ssl.client.auth", "required");

        assertThat(String.join(", ", UnauthenticatedPorts.unauthenticated(config)))
                .isEqualTo(open);
    }
}
