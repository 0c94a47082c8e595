package io.millrace.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterConfigTest {
    @ParameterizedTest
    @CsvSource(
            nullValues = "none",
            value = {
                "none, none, 1",
                "'a:5701,b:5701', none, 2",
                "'a:5701,b:5701,c:5701,d:5701', none, 4",
                "every-node:5701, none, 3",
                "none, hazelcast.xml, 2147483647"
            })
    void expectsTheNodesThatItNames(String cluster, String ownSettings, int nodes) {
        BrokerConfig config = BrokerConfig.defaults()
                .with("cluster", cluster == null ? "" : cluster)
                .with("cluster.config", ownSettings == null ? "" : ownSettings);

        assertThat(config.cluster().expectedClusterSize()).isEqualTo(nodes);
    }
}
