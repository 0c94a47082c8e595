package io.millrace.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ConnectionAdmissionTest {
    private final AtomicReference<BrokerConfig> settings = new AtomicReference<>(BrokerConfig.defaults());
    private final ConnectionAdmission connectionAdmission = new ConnectionAdmission(settings::get);

    @Test
    void goesByTheLimitsThatAreInForceWhenAClientComes() {
        settings.set(BrokerConfig.defaults().with("max.connections.per.ip", "1"));
        assertThat(connectionAdmission.tryAdmit("a")).isEmpty();
        assertThat(connectionAdmission.tryAdmit("a"))
                .hasValueSatisfying(reason -> assertThat(reason).contains("per.ip=1"));
        assertThat(connectionAdmission.tryAdmit("b")).isEmpty();

        settings.set(BrokerConfig.defaults().with("max.connections", "3"));

        assertThat(connectionAdmission.tryAdmit("a")).isEmpty();
        assertThat(connectionAdmission.tryAdmit("c"))
                .hasValueSatisfying(reason -> assertThat(reason).contains("max.connections=3"));
        assertThat(connectionAdmission.count()).isEqualTo(3);
    }

    @Test
    void appliesOverridesByAddressAndName() {
        BrokerConfig closed = BrokerConfig.defaults().with("max.connections.per.ip", "0");
        settings.set(closed.with("max.connections.per.ip.overrides", "localhost:1, [::2]:1"));
        ConnectionAdmission admission = new ConnectionAdmission(settings::get);

        for (String host : List.of("127.0.0.1", "0:0:0:0:0:0:0:2")) {
            assertThat(admission.tryAdmit(host)).isEmpty();
            assertThat(admission.tryAdmit(host).orElseThrow()).contains("overrides=1");
        }
        assertThat(admission.tryAdmit("127.0.0.2")).isPresent();
        settings.set(closed.with("max.connections.per.ip.overrides", "127.0.0.2:1"));
        assertThat(admission.tryAdmit("127.0.0.2")).isEmpty();
    }
}
