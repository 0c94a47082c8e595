package io.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.start.StartRequest;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.Listener;
import io.millrace.metadata.log.StandaloneClusterStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerConfigTest {
    private final FakeContainer container;

    ContainerConfigTest(@TempDir Path root) {
        container = new FakeContainer(root);
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_ABC_DEF, abc.def",
        "KAFKA_ABC__DEF, abc_def",
        "KAFKA_ABC___DEF, abc-def",
        "KAFKA_A_KAFKA_B, a.kafka.b"
    })
    void namesConfigsAsKafkasImageDoes(String variable, String name) {
        assertThat(KafkaVariables.configName(variable)).isEqualTo(name);
    }

    @Test
    void listenAcceptsAnAdvertisedAddressForItsListener() {
        Map<String, String> settings = Map.of(
                "advertised.listeners",
                "SASL_SSL://broker.example:9092",
                "log.dirs",
                container.root.resolve("data").toString());

        BrokerConfig config =
                container.load(new StartRequest(Optional.empty(), settings, Optional.of("127.0.0.1"), false, false));

        assertThat(config.advertisedListeners()).extracting(Listener::host).containsExactly("broker.example");
    }

    @Test
    void keepsMillracesDefaultsWithOnlyClientVariablesAndServiceLinks() {
        container.with("""
      KAFKA_BOOTSTRAP_SERVERS=kafka:9092 KAFKA_SASL_USERNAME=ann KAFKA_PORT=tcp://10.0.0.1:9092
      KAFKA_HTTP_PORT=tcp://10.0.0.2:80 KAFKA_SERVICE_HOST=10.0.0.1 CLUSTER_ID=other
      """);

        BrokerConfig config = container.load();

        assertThat(config.autoCreateTopicsEnable()).isFalse();
        assertThat(config.listeners()).containsExactly(new Listener("PLAINTEXT", "0.0.0.0", 9092));
        assertThat(config.advertisedListeners()).isEmpty();
        assertThat(config.cluster().initialId()).isEmpty();
        assertThat(container.warnings).isEmpty();
    }

    @Test
    void takesKafkasDefaultsWhenStartedByKafkasName() {
        BrokerConfig config =
                container.set(ContainerConfig.ENTRY_POINT, "kafka").load();

        assertThat(config.autoCreateTopicsEnable()).isTrue();
        assertThat(config.advertisedListeners()).containsExactly(new Listener("PLAINTEXT", "localhost", 9092));
    }

    @Test
    void warnsOfUnknownVariablesButNotOfServiceLinks() {
        container.with("""
      KAFKA_BROKER_ID=7 KAFKA_NUM_PARTITION=secret KAFKA_CONFLUENT_BALANCER_ENABLE=false KAFKA_HEAP_OPTS=-Xmx1g
      KAFKA_SCHEMA_REGISTRY_PORT=tcp://10.0.0.1:8081 KAFKA_PORT_9092_TCP_PORT=9092 KAFKA_UI_SERVICE_PORT_HTTP=80
      """);

        BrokerConfig config = container.load();

        assertThat(config.nodeId()).isEqualTo(7);
        assertThat(config.ignoredConfigsWarning().orElseThrow()).contains("confluent.balancer.enable");
        assertThat(container.warnings)
                .singleElement()
                .asString()
                .contains("KAFKA_NUM_PARTITION", "did you mean num.partitions")
                .doesNotContain("secret", "PORT", "HEAP");
    }

    @Test
    void prefersOptionsToMillraceVariablesToKafkaVariablesToTheFile() throws IOException {
        container.write(
                "mnt/shared/config/server.properties",
                "\uFEFFnode.id=1\r\nnum.partitions=1\r\nbroker.rack=file\r\nlog.dirs=/file\r\n");
        container.with(
                "KAFKA_NODE_ID=2 KAFKA_NUM_PARTITIONS=2 KAFKA_BROKER_RACK=kafka MILLRACE_NODE_ID=3 MILLRACE_NUM_PARTITIONS=3");

        BrokerConfig config = container.load(Map.of("node.id", "4"));

        assertThat(config.nodeId()).isEqualTo(4);
        assertThat(config.numPartitions()).isEqualTo(3);
        assertThat(config.rack()).contains("kafka");
        assertThat(config.logDirs()).containsExactly(Path.of("/file"));
    }

    @Test
    void derivesListenersFromTheAdvertisedOnes() {
        BrokerConfig config =
                container.with("KAFKA_ADVERTISED_LISTENERS=A://[::1]:1,B://:2,").load();

        assertThat(config.listeners())
                .containsExactly(new Listener("A", "0.0.0.0", 1), new Listener("B", "0.0.0.0", 2));
        assertThat(config.advertisedListeners())
                .containsExactly(new Listener("A", "::1", 1), new Listener("B", "box", 2));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    KAFKA_NUM_PARTITIONS=many                        | KAFKA_NUM_PARTITIONS
    KAFKA_BROKER_RACK=C:\\users                      | KAFKA_BROKER_RACK
    KAFKA_NODE_ID=1 CLUSTER_ID=../other              | CLUSTER_ID
    KAFKA_LISTENERS=A://:1 KAFKA_CFG_LISTENERS=SASL_SSL://:1 | Bitnami
    KAFKA_LISTENERS=SSL://:9092 KAFKA_CFG_SSL_CLIENT_AUTH=required | Bitnami
    MILLRACE_HTTP_LOGN=true                          | http.login
    KAFKA_LISTENERS=OUTSIDE://:1 KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=OUTSDIE:SSL | OUTSDIE
    KAFKA_NODE_ID=1 KAFKA_SSL_KEY_CREDENTIALS=absent | etc/kafka/secrets/absent
    """)
    void namesTheCauseOfAnError(String variables, String cause) {
        assertThatThrownBy(container.with(variables)::load).hasMessageContaining(cause);
    }

    @Test
    void matchesTheVariablesOfTheDockerfile() throws IOException {
        String dockerfile = Files.readString(Path.of("docker/Dockerfile"));

        ContainerConfig.IMAGE_VARIABLES.forEach(
                (name, value) -> assertThat(dockerfile).containsPattern(name + "=" + value + "\\s"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "millrace", "kafka"})
    void prefersAConfigFileToTheDefaultsOfTheImage(String entryPoint) throws IOException {
        Path file = container.write("broker.properties", "listeners=SASL_PLAINTEXT://:9094\nlog.dirs=/own");

        BrokerConfig config = container
                .set(ContainerConfig.ENTRY_POINT, entryPoint)
                .load(new StartRequest(Optional.of(file), Map.of(), false));

        assertThat(config.listeners()).containsExactly(new Listener("SASL_PLAINTEXT", "", 9094));
        assertThat(config.logDirs()).containsExactly(Path.of("/own"));
    }

    @Test
    void keepsTheDataOfAnImageThatIgnoredTheFilesDirectory() throws IOException {
        Path data = Files.createDirectories(container.root.resolve("var/lib/millrace"));
        StandaloneClusterStore.open(data, 1).close();
        Path file = container.write("broker.properties", "log.dirs=/own");

        BrokerConfig config = container.load(new StartRequest(Optional.of(file), Map.of(), false));

        assertThat(config.logDirs()).containsExactly(data);
        assertThat(container.warnings).singleElement().asString().contains("Move the data");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    KAFKA_ADVERTISED_HOST_NAME=kafka KAFKA_ADVERTISED_PORT=1 KAFKA_BROKER_ID=-1 KAFKA_ZOOKEEPER_CONNECT=zk | 9092
    KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:1 KAFKA_PORT=2                                           | 1
    KAFKA_ADVERTISED_HOST_NAME=kafka KAFKA_PORT=1                                                         | 1
    KAFKA_CFG_LISTENERS=PLAINTEXT://:2 KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://kafka:1                 | 2
    KAFKA_CFG_LISTENERS=PLAINTEXT://:2 KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:1 KAFKA_CLUSTER_ID=a  | 1
    """)
    void readsTheAddressesOfOtherImages(String variables, int port) {
        BrokerConfig config = container.with(variables).load();

        assertThat(config.listeners()).extracting(Listener::port).containsExactly(port);
        assertThat(config.advertisedListeners()).containsExactly(new Listener("PLAINTEXT", "kafka", 1));
    }
}
