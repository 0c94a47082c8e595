package io.millrace.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.Millrace;
import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The same configurations have the same result in the jar, the launcher, the image and the test broker. */
@Tag("slow")
@Tag("long")
class EntryPointsIT {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String PLACEHOLDER = "${env:ADMIN_PW}";
    private static final String SASL = """
            listeners=SASL_PLAINTEXT://127.0.0.1:PORT
            sasl.enabled.mechanisms=PLAIN
            config.providers=env
            config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
            sasl.jaas.config=%s user_admin="%s";
            """.formatted(PLAIN, PLACEHOLDER);

    private static final List<Case> CASES = List.of(
            new Case(
                    "SASL with a provider",
                    SASL
                            + "log.retention.ms=1h30m\nlog.retention.bytes=10Gi\nnum.partitions=2\nauto.create.topics.enable=false",
                    Map.of("ADMIN_PW", "sesame"),
                    Map.of(
                            "log.retention.ms",
                            "5400000",
                            "log.retention.bytes",
                            "10737418240",
                            "num.partitions",
                            "3",
                            "auto.create.topics.enable",
                            "false"),
                    List.of()),
            new Case(
                    "an old Kafka file from Windows",
                    "\uFEFFbroker.id=7\r\nhost.name=127.0.0.1\r\nport=PORT\r\nreplica.lag.max.messages=4000\r\nconfluent.support.metrics.enable=true\r\nplugin.color=red\r\nlog.retention.ms=6M\r\nmax.connections.per.ip=0\r\nmax.connections.per.ip.overrides=localhost:50",
                    Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -verbose:gc"),
                    Map.of("node.id", "7", "log.retention.ms", "360000"),
                    List.of(
                            "replica.lag.max.messages",
                            "confluent.support.metrics.enable",
                            "plugin.color",
                            "6 minutes")),
            new Case(
                    "several errors",
                    SASL
                            + "ssl.client.auht=required\nnode.id=none\nlog.segmnt.bytes=1\ncreate.topic.policy.class.name=a.Policy",
                    Map.of(),
                    Map.of(),
                    List.of(
                            "ADMIN_PW is not set",
                            "ssl.client.auth",
                            "node.id",
                            "log.segment.bytes",
                            "create.topic.policy.class.name")));

    /** @param configs what the broker must report; empty if it must not start */
    record Case(
            String name,
            String file,
            Map<String, String> variables,
            Map<String, String> configs,
            List<String> messages) {
        @Override
        public String toString() {
            return name;
        }
    }

    enum EntryPoint {
        JAR,
        LAUNCHER,
        IMAGE,
        EMBEDDED
    }

    private final Path root;
    private final Path home;
    private final int port = FreePorts.next();

    EntryPointsIT(@TempDir Path root) throws Exception {
        this.root = root;
        this.home = root.resolve("opt/millrace");
        InstalledMillrace.succeed(
                "docker/install",
                root.toString(),
                InstalledMillrace.built("millrace.jar").toString());
        Files.delete(home.resolve("bin/share-classes"));
    }

    static Stream<Arguments> table() {
        return CASES.stream().flatMap(row -> Stream.of(EntryPoint.values()).map(entry -> Arguments.of(row, entry)));
    }

    @ParameterizedTest
    @MethodSource("table")
    void loadsTheSameConfiguration(Case row, EntryPoint entry) throws Exception {
        try (ChildProcess broker = start(row, entry)) {
            if (row.configs().isEmpty()) {
                assertThat(broker.awaitExit(Await.PATIENCE)).as(broker::story).isNotZero();
            } else {
                broker.awaitLine(line -> line.contains(" ready"), Await.PATIENCE);
                assertThat(configs(Optional.ofNullable(row.variables().get("ADMIN_PW"))))
                        .containsAllEntriesOf(row.configs())
                        .containsEntry("log.dirs", root.resolve("own").toString());
                if (row.variables().containsKey("ADMIN_PW")) {
                    assertThatThrownBy(() -> configs(Optional.of(PLACEHOLDER)))
                            .hasCauseInstanceOf(SaslAuthenticationException.class);
                }
                broker.terminate(Await.PATIENCE);
            }

            row.messages().forEach(message -> assertThat(broker.stderr()).contains(message));
        }
    }

    private ChildProcess start(Case row, EntryPoint entry) throws IOException {
        Path directory = entry == EntryPoint.LAUNCHER ? Files.createDirectory(home.resolve("conf")) : root;
        String file = Files.writeString(
                        directory.resolve("millrace.properties"),
                        row.file().replace("PORT", Integer.toString(port)) + "\nhttp.port=-1\nlog.dir="
                                + root.resolve("own"))
                .toString();
        Map<String, String> variables = new HashMap<>(row.variables());
        variables.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -Xmx256m");
        variables.put("XDG_CACHE_HOME", root.toString());
        String option = "--set=num.partitions=3";
        List<String> command = switch (entry) {
            case JAR ->
                List.of(ChildProcess.java(), "-jar", home + "/lib/millrace.jar", "start", "--config", file, option);
            case LAUNCHER -> List.of(home + "/bin/millrace", "--log-level", "info", "start", option);
            case IMAGE -> {
                Pattern.compile("(MILLRACE_\\w+)=(\\S+)")
                        .matcher(Files.readString(Path.of("docker/Dockerfile")))
                        .results()
                        .forEach(found -> variables.put(found.group(1), found.group(2)));
                yield List.of(home + "/bin/entrypoint", "start", "--config", file, option);
            }
            case EMBEDDED ->
                List.of(
                        ChildProcess.java(),
                        "-cp",
                        InstalledMillrace.built("millrace-junit.jar") + ":" + InstalledMillrace.built("test-classes"),
                        Application.class.getName(),
                        file);
        };
        return ChildProcess.start(entry.name(), command, root, variables);
    }

    private Map<String, String> configs(Optional<String> password) throws Exception {
        Map<String, Object> client = new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:" + port));
        password.ifPresent(text -> client.putAll(Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=admin password=\"" + text + "\";")));
        try (Admin admin = Admin.create(client)) {
            ConfigResource broker = new ConfigResource(
                    ConfigResource.Type.BROKER,
                    admin.describeCluster().controller().get().idString());
            return admin.describeConfigs(List.of(broker)).all().get().values().stream()
                    .flatMap(config -> config.entries().stream())
                    .collect(Collectors.toMap(ConfigEntry::name, entry -> String.valueOf(entry.value())));
        }
    }

    /** An application's test JVM. */
    static final class Application {
        private Application() {}

        public static void main(String[] arguments) throws InterruptedException {
            Millrace broker = Millrace.start(Path.of(arguments[0]), Map.of("num.partitions", "3"));
            Runtime.getRuntime().addShutdownHook(new Thread(broker::close));
            System.err.println(broker.log());
            System.out.println("The broker is ready");
            Thread.currentThread().join();
        }
    }
}
