package io.millrace.cli.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.client.ProfileStore;
import io.millrace.cli.terminal.Console;
import io.millrace.common.SystemClock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigSources;
import io.millrace.common.text.PropertiesFile;
import io.millrace.server.CommandWiring;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterInitCommandTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Path home;
    private final Path root;
    private final Map<String, String> environment;

    ClusterInitCommandTest(@TempDir Path home) {
        this.home = home;
        this.root = home.resolve("prod");
        this.environment =
                Map.of(ProfileStore.DIRECTORY_VARIABLE, home.resolve("profiles").toString());
    }

    private int init(String arguments) {
        PrintStream printed = new PrintStream(output, true, UTF_8);
        return CommandWiring.runner(
                        new Console(InputStream.nullInputStream(), printed, printed, false),
                        request -> {
                            throw new AssertionError("init starts no broker");
                        },
                        SystemClock.INSTANCE)
                .withProfiles(environment)
                .run(Stream.concat(
                                Stream.of("cluster", "init", "--dir", root.toString()),
                                Stream.of(arguments.split(" ", -1)))
                        .toArray(String[]::new));
    }

    private BrokerConfig config(String host) throws Exception {
        return new ConfigSources()
                .file(root.resolve(host).resolve("millrace.properties"))
                .load();
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(home)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file));
            }
        }
        return contents;
    }

    private Map<String, String> profile() {
        return new ProfileStore(environment).load("prod").settings();
    }

    @Test
    void writesAPrivateDirectoryForEachHost() throws Exception {
        assertThat(init("A.example. fd00::2 [fd00::3]")).isZero();

        BrokerConfig third = config("fd00::3");
        assertThat(third.nodeId()).isEqualTo(3);
        assertThat(third.advertisedListeners().get(0).host()).isEqualTo("fd00::3");
        assertThat(third.cluster().nodes()).containsExactly("a.example:5701", "[fd00::2]:5701", "[fd00::3]:5701");
        assertThat(third.cluster().listen()).contains("[fd00::3]:5701");
        assertThat(root.resolve(".gitignore")).hasContent("*");
        assertThat(third.cluster().caFile()).contains(root.resolve("fd00::3/cluster-ca.pem"));
        assertThat(root.resolve("fd00::3/authority.pem"))
                .hasSameTextualContentAs(root.resolve("a.example/authority.pem"));
        assertThat(profile()).isEqualTo(PropertiesFile.read(root.resolve("admin.properties")));
        assertThat(output.toString(UTF_8))
                .contains("9092", "8080", "5701", "5702", "5703", "must resolve to IPv6")
                .doesNotContain(Files.readString(root.resolve("a.example/initial-password")));
        Map<Path, String> secrets = files();
        secrets.remove(root.resolve("ca.pem"));
        for (Path file : secrets.keySet()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a b c",
                "d",
                "--add a",
                "--add d d",
                "--replace a b",
                "--replace x d",
                "--replace a d e",
                "--add --replace a d"
            })
    void changesNothingOfAClusterByAccident(String arguments) throws Exception {
        init("a b c");
        Map<Path, String> before = files();

        assertThat(init(arguments)).isPositive();

        assertThat(files()).isEqualTo(before);
    }

    @Test
    void canBeRepeatedAfterAFailure() throws Exception {
        assertThat(init("ca.pem b c")).isEqualTo(1);
        assertThat(root).isEmptyDirectory();

        Path obstacle = Files.createFile(home.resolve("profiles"));
        assertThat(init("a b c")).isEqualTo(1);
        assertThat(root).isEmptyDirectory();

        Files.delete(obstacle);
        assertThat(init("a b c")).isZero();
    }

    @Test
    void doesNotReuseTheIdOfABrokerWhoseDirectoryWasMovedAway() throws Exception {
        init("a b c");
        Files.move(root.resolve("c"), home.resolve("c"));
        Map<Path, String> before = files();

        assertThat(init("--add d")).isEqualTo(1);

        assertThat(output.toString(UTF_8)).contains("lists c:5701");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void namesTheHostsIfTheArgumentsOfReplaceAreSwapped() {
        init("a b c");

        assertThat(init("--replace d a")).isEqualTo(2);

        assertThat(output.toString(UTF_8)).contains("[a, b, c]");
    }

    @Test
    void keepsTheProfileOfAnotherCluster() throws Exception {
        new ProfileStore(environment).save("prod", Map.of("bootstrap.servers", "other:9092"));

        assertThat(init("a b c")).isEqualTo(1);

        assertThat(profile()).containsEntry("bootstrap.servers", "other:9092");
        assertThat(root).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a b",
                "a A b",
                "a,b,c",
                "a:9092",
                "../a",
                "0.0.0.0",
                "::",
                "10.0.0.256",
                "10.0.1",
                "7",
                "a_b",
                "a 10.0.0.2 fd00::3",
                "fd00::2 fd00:0:0::2 fd00::3",
                "--data /a,b a",
                "localhost a b",
                "--data data a"
            })
    void rejectsHostsThatCannotWork(String arguments) throws Exception {
        assertThat(init(arguments)).isEqualTo(2);

        assertThat(files()).isEmpty();
    }

    @Test
    void growsOneHostToThreeWithTheUsersEdits() throws Exception {
        init("a");
        assertThat(config("a").cluster().isStandalone()).isTrue();
        Files.writeString(
                root.resolve("a/millrace.properties"),
                "broker.rack = one\nnum.partitions=7",
                StandardOpenOption.APPEND);
        String login = profile().get("sasl.jaas.config");

        assertThat(init("--add b c")).isZero();

        assertThat(config("a").cluster().nodes()).containsExactly("a:5701", "b:5701", "c:5701");
        assertThat(config("c").cluster().nodes())
                .isEqualTo(config("a").cluster().nodes());
        assertThat(config("c").nodeId()).isEqualTo(3);
        assertThat(config("c").numPartitions()).isEqualTo(7);
        assertThat(config("c").rack()).isEmpty();
        assertThat(root.resolve("c/cluster-ca.pem")).hasSameTextualContentAs(root.resolve("a/cluster-ca.pem"));
        assertThat(profile())
                .containsEntry("http.address", "https://a:8080,https://b:8080,https://c:8080")
                .containsEntry("sasl.jaas.config", login);
    }

    @Test
    void replacesAHostWhoseNameIsPartOfOthers() throws Exception {
        init("10.0.0.11 10.0.0.1 110.0.0.1");

        assertThat(init("--replace 10.0.0.1 new")).isZero();

        assertThat(output.toString(UTF_8)).contains("cluster=10.0.0.11:5701,new:5701,110.0.0.1:5701", "both CAs");
        assertThat(config("new").cluster().listen()).contains("new:5701");
        assertThat(config("new").nodeId()).isEqualTo(2);
        assertThat(config("new").advertisedListeners().get(0).host()).isEqualTo("new");
        assertThat(config("10.0.0.11").cluster().nodes())
                .containsExactly("10.0.0.11:5701", "new:5701", "110.0.0.1:5701");
        assertThat(profile()).containsEntry("bootstrap.servers", "10.0.0.11:9092,new:9092,110.0.0.1:9092");
        assertThat(root.resolve("10.0.0.1")).doesNotExist();
    }
}
