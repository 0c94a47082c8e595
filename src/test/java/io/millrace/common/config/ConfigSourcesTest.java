package io.millrace.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.reference.ConfigFile;
import io.millrace.common.config.source.ExposedPasswordCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigSourcesTest {
    private final Path dir;

    ConfigSourcesTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void commandLineBeatsEnvironmentBeatsFileBeatsDefault() throws Exception {
        Path file = write("num.partitions=2\nnode.id=2\nlog.segment.bytes=2000000\n");

        BrokerConfig config = new ConfigSources()
                .file(file)
                .environment(
                        Map.of("MILLRACE_NUM_PARTITIONS", "3", "MILLRACE_NODE_ID", "3", "MILLRACE_PORT", "tcp://x"))
                .set("num.partitions=4")
                .load();

        assertThat(config.numPartitions()).isEqualTo(4);
        assertThat(config.nodeId()).isEqualTo(3);
        assertThat(TopicConfig.of(config, Map.of()).segmentBytes()).isEqualTo(2_000_000);
        assertThat(config.defaultReplicationFactor()).isEqualTo(1);
    }

    @Test
    void fitsTheNetworkThreadsToTheCpusUnlessTheyAreSet() throws Exception {
        long heapBytes = 2L << 30;

        assertThat(new ConfigSources().machineProfile(2, heapBytes).load().networkInstances())
                .isEqualTo(1);
        assertThat(new ConfigSources().machineProfile(4, heapBytes).load().networkInstances())
                .isEqualTo(3);
        assertThat(new ConfigSources().machineProfile(16, heapBytes).load().networkInstances())
                .isEqualTo(8);
        assertThat(new ConfigSources()
                        .machineProfile(2, heapBytes)
                        .set("num.network.threads=3")
                        .load()
                        .networkInstances())
                .isEqualTo(3);
    }

    @Test
    void rejectsTheFormerNameOfLoggingFormat() throws Exception {
        for (ConfigSources source : List.of(
                new ConfigSources().set("log.format=json"), new ConfigSources().file(write("log.format=json\n")))) {
            assertThatThrownBy(source::load)
                    .hasMessageContaining("Unknown config key log.format. Did you mean logging.format?");
        }
        assertThat(new ConfigSources()
                        .environment(Map.of("MILLRACE_LOG_FORMAT", "json"))
                        .warnings())
                .anyMatch(warning -> warning.contains("MILLRACE_LOG_FORMAT; did you mean logging.format?"));
    }

    @Test
    void prefersAConfigToItsAliasInTheSameFile() throws Exception {
        Path file = write("node.id=3\nbroker.id=4\n");

        assertThat(new ConfigSources().file(file).load().nodeId()).isEqualTo(3);
    }

    @Test
    void devProfileRemovesTheInitialRebalanceDelayUnlessItIsSet() {
        String key = "group.initial.rebalance.delay.ms";

        assertThat(new ConfigSources().devProfile().value(key)).contains("0");
        assertThat(new ConfigSources().set(key, "500").devProfile().value(key)).contains("500");
    }

    @Test
    void devProfileCreatesTopicsUnlessTheCommandLineSaysOtherwise() throws Exception {
        assertThat(new ConfigSources().load().autoCreateTopicsEnable()).isFalse();
        assertThat(new ConfigSources().devProfile().load().autoCreateTopicsEnable())
                .isTrue();
        assertThat(new ConfigSources()
                        .devProfile()
                        .set("auto.create.topics.enable=false")
                        .load()
                        .autoCreateTopicsEnable())
                .isFalse();
    }

    @Test
    void refusesAnUnknownKeyWithTheNearestOneAndWhereItWasSet() throws Exception {
        Path file = write("log.segmnt.bytes=5\n");

        assertThatThrownBy(() -> new ConfigSources().file(file).load())
                .isInstanceOf(ConfigException.class)
                .hasMessage("Unknown config key log.segmnt.bytes. Did you mean log.segment.bytes? (file " + file + ")");
    }

    @Test
    void warnsOfAKafkaKeyOnTheCommandLine() throws Exception {
        assertThat(new ConfigSources()
                        .set("process.roles=broker,controller")
                        .load()
                        .ignoredConfigsWarning()
                        .orElseThrow())
                .contains("process.roles");
    }

    @Test
    void reportsEveryBadValueAtOnce() throws Exception {
        ConfigSources sources = new ConfigSources()
                .environment(Map.of("MILLRACE_NUM_PARTITIONS", "0"))
                .set("node.id=x");

        assertThatThrownBy(sources::load)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("'0' for num.partitions: it must be at least 1. (environment variable "
                        + "MILLRACE_NUM_PARTITIONS)")
                .hasMessageContaining("'x' for node.id");
    }

    @Test
    void saysThatACommentNeedsALineOfItsOwn() throws Exception {
        Path file = write("log.retention.ms=1000 # one second\n");
        assertThatThrownBy(() -> new ConfigSources().file(file).load())
                .hasMessageContaining("'1000 # one second' for log.retention.ms")
                .hasMessageContaining("Inline comments are not supported");

        write("num.io.threads=8 # of Kafka\n");
        assertThatThrownBy(() -> new ConfigSources().file(file).load())
                .hasMessageContaining("The value of num.io.threads contains a #");

        write("# of all nodes\nbroker.rack=a # left\nssl.keystore.password=x #1\nlog.dirs=/data/a#b\n");
        BrokerConfig config = new ConfigSources().file(file).load();

        assertThat(config.rack()).contains("a # left");
        assertThat(config.trailingCommentsWarning().orElseThrow())
                .startsWith("The value of broker.rack, ssl.keystore.password contains a #")
                .doesNotContain("#1");
        assertThat(new ConfigSources().load().trailingCommentsWarning()).isEmpty();
    }

    @Test
    void quotesOpenNoPortOfControllers() throws Exception {
        String listeners = "listeners=PLAINTEXT://:9092,CONTROLLER://:9093,OTHER://:9094\n";
        for (String names : List.of(
                "\"CONTROLLER,OTHER\"",
                "'CONTROLLER', 'other'",
                "\u00a0controller , \"OTHER\" ",
                "\" CONTROLLER \",OTHER")) {
            Path file = write(listeners + "controller.listener.names=" + names + "\n");

            assertThat(new ConfigSources().file(file).load().listeners())
                    .as(names)
                    .containsExactly(new Listener("PLAINTEXT", "", 9092));
            assertThat(new ConfigSources()
                            .file(write(listeners))
                            .environment(Map.of("MILLRACE_CONTROLLER_LISTENER_NAMES", names))
                            .load()
                            .listeners())
                    .as(names)
                    .hasSize(1);
        }
        for (String names :
                List.of("“CONTROLLER”", "CONTROLLER OTHER", "CONTROLLER # the quorum", "CONTROLLER://:9093")) {
            Path file = write(listeners + "controller.listener.names=" + names + "\n");

            assertThatThrownBy(() -> new ConfigSources().file(file).load())
                    .as(names)
                    .hasMessageContaining("Invalid value '" + names + "' for controller.listener.names");
        }
    }

    @Test
    void quotesTakeNoLoginFromAListener() throws Exception {
        Path file = write("""
                listeners="OUTSIDE://:9092",'INSIDE://:9093'
                listener.security.protocol.map="OUTSIDE":SASL_SSL,INSIDE:PLAINTEXT
                """);

        assertThatThrownBy(() -> new ConfigSources().file(file).load())
                .hasMessageContaining("Invalid value '\"OUTSIDE\"' for listener.security.protocol.map");
    }

    @Test
    void namesSecretsThatEverybodyCanRead() throws Exception {
        Path file = write("ssl.keystore.password=marked\nssl.key.password=\nnode.id=1\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(ExposedPasswordCheck.warning(file).orElseThrow())
                .contains("secrets (ssl.keystore.password)")
                .doesNotContain("marked");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(ExposedPasswordCheck.warning(file)).isEmpty();
    }

    @Test
    void saysThatTheFileIsMissing() {
        assertThatThrownBy(() -> new ConfigSources().file(dir.resolve("none")).load())
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("does not exist");
    }

    @Test
    void shippedFileLoadsToTheDefaults() throws Exception {
        Path everythingSet = write(ConfigFile.render().replaceAll("(?m)^#([a-z.]+=.+)$", "$1"));

        BrokerConfig config = new ConfigSources().file(everythingSet).load();

        assertThat(ConfigDescriptions.ofBroker(config).stream()
                        .map(ConfigValue::value)
                        .toList())
                .isEqualTo(ConfigDescriptions.ofBroker(BrokerConfig.defaults()).stream()
                        .map(ConfigValue::value)
                        .toList());
    }

    @Test
    void readsListenersWithNamesHostsAndPorts() throws Exception {
        BrokerConfig config = new ConfigSources()
                .set("listeners=PLAINTEXT://:9092, INSIDE://[::1]:0")
                .set("advertised.listeners=INSIDE://broker.example:19092")
                .load();

        assertThat(config.listeners())
                .isEqualTo(List.of(new Listener("PLAINTEXT", "", 9092), new Listener("INSIDE", "::1", 0)));
        assertThat(config.advertisedListeners()).isEqualTo(List.of(new Listener("INSIDE", "broker.example", 19092)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners=",
                "listeners=9092",
                "listeners=PLAINTEXT://h:99999",
                "listeners=A://h:1,A://h:2",
                "listeners=A://h:1,B://h:1",
                "advertised.listeners=OTHER://h:1",
                "advertised.listeners=PLAINTEXT://0.0.0.0:1",
                "advertised.listeners=PLAINTEXT://h:0",
                "log.dirs=",
                "log.dirs=a,,b",
            })
    void refusesAddressesAndDirectoriesThatCannotWork(String assignment) throws Exception {
        ConfigSources sources = new ConfigSources().set(assignment);

        assertThatThrownBy(sources::load)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("Invalid value")
                .hasMessageContaining(assignment.substring(0, assignment.indexOf('=')));
    }

    private Path write(String text) throws IOException {
        return Files.writeString(dir.resolve("test.properties"), text);
    }
}
