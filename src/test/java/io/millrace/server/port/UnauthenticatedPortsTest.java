package io.millrace.server.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.millrace.common.config.BrokerConfig;
import io.millrace.http.HealthCheck;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnauthenticatedPortsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    SASL_SSL://:9092                            | true  | node.id=1
                    SASL_SSL://:9092                            | false | cluster=
                    SASL_SSL://:9092                            | false | cluster=127.0.0.1:5701,127.0.0.1:5702
                    SASL_SSL://:9092                            | false | cluster.ca=ca.pem
                    SASL_SSL://:9092                            | false | cluster.ca=ca.pem cluster.ca.mode=optional
                    SASL_SSL://:9092                            | false | security.open.acknowledged=true
                    SSL://:9092                                 | false | node.id=1
                    SSL://:9092                                 | true  | ssl.client.auth=required
                    PLAINTEXT://:9092                           | false | http.login=true
                    PLAINTEXT://127.0.0.1:9092                  | true  | http.login=true
                    SASL_SSL://:9092,PLAINTEXT://127.0.0.1:9093 | true  | node.id=1
                    SASL_SSL://:9092,PLAINTEXT://:9093          | false | node.id=1
                    SASL_SSL://:9092,PLAINTEXT://:9093          | true  | authorizer.class.name=kafka.security.authorizer.AclAuthorizer
                    SASL_SSL://:9092,PLAINTEXT://:9093          | false | authorizer.class.name=kafka.security.authorizer.AclAuthorizer super.users=User:ANONYMOUS
                    """)
    void rejectsAClusterPortThatBypassesAuthentication(String listeners, boolean rejected, String configs) {
        BrokerConfig config =
                BrokerConfig.defaults().with("listeners", listeners).with("cluster", "10.0.0.1:5701,10.0.0.2:5701");
        for (String assignment : configs.split(" ", -1)) {
            String[] parts = assignment.split("=", 2);
            config = config.with(parts[0], parts[1]);
        }
        BrokerConfig complete = config;

        Throwable thrown = catchThrowable(() -> UnauthenticatedPorts.requireProtectedCluster(complete));

        if (rejected) {
            assertThat(thrown).hasMessageContainingAll("cluster.ca=", "security.open.acknowledged=true");
        } else {
            assertThat(thrown).isNull();
        }
    }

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
