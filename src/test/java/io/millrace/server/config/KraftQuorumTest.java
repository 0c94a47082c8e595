package io.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.metadata.BrokerRegistration;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KraftQuorumTest {
    private final FakeContainer container;

    KraftQuorumTest(@TempDir Path root) {
        container = new FakeContainer(root);
    }

    @Test
    void formsAClusterOfTheVoters() {
        BrokerConfig config = container
                .with(FakeContainer.FIRST_OF_THREE)
                .with("KAFKA_NODE_ID=2 CLUSTER_ID=abc")
                .load();

        assertThat(config.cluster().nodes()).containsExactly("kafka-1:9093", "kafka-2:9093", "kafka-3:9093");
        assertThat(config.cluster().listen()).contains("kafka-2:9093");
        assertThat(config.cluster().initialId()).contains("abc");
        assertThat(config.listeners()).containsExactly(new Listener("INTERNAL", "", 19092));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    VOTERS=1@other:9093                                   | ''
    VOTERS=1@box:9093 KAFKA_DEFAULT_REPLICATION_FACTOR=3  | box:9093
    VOTERS=1@box:9093 KAFKA_PROCESS_ROLES=controller      | box:9093
    VOTERS=9@other:9093 KAFKA_PROCESS_ROLES=broker KAFKA_LISTENERS=INTERNAL://:1 | 0.0.0.0:5701
    BOOTSTRAP_SERVERS=localhost:9093                      | ''
    BOOTSTRAP_SERVERS=box.kafka.svc:9093                  | ''
    BOOTSTRAP_SERVERS=localhost:9094                      | 0.0.0.0:9093
    BOOTSTRAP_SERVERS=other:9093                          | 0.0.0.0:9093
    BOOTSTRAP_SERVERS=other:9093,box:9093                 | box:9093
    """)
    void runsStandaloneOnlyAsTheSingleCombinedNode(String quorum, String clusterAddress) {
        container
                .with(FakeContainer.FIRST_OF_THREE)
                .with("KAFKA_CONTROLLER_QUORUM_VOTERS= KAFKA_CONTROLLER_QUORUM_" + quorum);

        BrokerConfig config = container.load();

        assertThat(config.cluster().listen().orElse("")).isEqualTo(clusterAddress);
        assertThat(config.cluster().isStandalone()).isEqualTo(clusterAddress.isEmpty());
    }

    @Test
    void keepsClientsAndReplicasOffAControllerOnlyNode() {
        container
                .with(FakeContainer.FIRST_OF_THREE)
                .with("KAFKA_PROCESS_ROLES=controller KAFKA_LISTENERS=CONTROLLER://:9093");

        BrokerConfig config = container.load();

        assertThat(config.cordonedLogDirs().coversBroker()).isTrue();
        assertThat(config.listeners())
                .containsExactly(new Listener(BrokerRegistration.CONTROLLER_ONLY, "127.0.0.1", 0));
        assertThat(config.protocol(config.listeners().get(0)).usesSasl()).isTrue();
    }

    @Test
    void keepsAnExplicitCluster() {
        BrokerConfig config = container
                .with(FakeContainer.FIRST_OF_THREE)
                .with("MILLRACE_CLUSTER=a:1,b:1")
                .load();

        assertThat(config.cluster().nodes()).containsExactly("a:1", "b:1");
        assertThat(config.cluster().listen()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    KAFKA_CONTROLLER_QUORUM_VOTERS=kafka-1:9093                | ID@host:port
    KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka-1                   | ID@host:port
    KAFKA_NODE_ID=4                                            | node.id is 4
    KAFKA_PROCESS_ROLES=broker                                 | node.id is 1
    KAFKA_PROCESS_ROLES=brokers                                | process.roles
    KAFKA_CONTROLLER_QUORUM_VOTERS= KAFKA_PROCESS_ROLES=broker | KAFKA_CONTROLLER_QUORUM_VOTERS
    KAFKA_CONTROLLER_QUORUM_VOTERS= KAFKA_ZOOKEEPER_CONNECT=zk:2181 KAFKA_DEFAULT_REPLICATION_FACTOR=2 | ZooKeeper
    """)
    void rejectsANodeThatCannotFindItsCluster(String variables, String cause) {
        assertThatThrownBy(container.with(FakeContainer.FIRST_OF_THREE).with(variables)::load)
                .hasMessageContaining(cause);
    }
}
