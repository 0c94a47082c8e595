package io.millrace.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.common.SystemClock;
import io.millrace.server.CommandWiring;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.RequiresFeature;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes in the file of {@code --command-config}. In the tables, {@code ~} separates the lines of a file. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("long")
class ClientConfigErrorsTest {
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";
    private static final String SASL = "security.protocol=SASL_PLAINTEXT~";
    private static final String JAAS = SASL + "sasl.mechanism=SCRAM-SHA-256~sasl.jaas.config=";
    private static final String LOGIN = " required username=\"ann\" password=\"hunter2\"";
    private static final String TLS = "security.protocol=SSL~";

    private HttpNode node;
    private Path dir;
    private Path file;
    private CapturedConsole console = new CapturedConsole("");

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        dir = home;
        file = home.resolve("client.properties");
        node = HttpNode.start(Files.createDirectory(home.resolve("data")));
        node.http().createTopic("orders", 1);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (OutputStream out = Files.newOutputStream(home.resolve("store.p12"))) {
            store.store(out, "changeit".toCharArray());
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "sasl.jaas.config|" + JAAS + SCRAM + LOGIN,
                "sasl.jaas.config|" + JAAS + SCRAM + " required username=ann password=my hunter2;",
                "sasl.jaas.config|" + JAAS + SCRAM + " username=\"ann\" password=\"hunter2\";",
                "sasl.jaas.config|" + JAAS + "ScramLoginModule" + LOGIN + ";",
                "sasl.jaas.config|" + JAAS,
                "sasl.jaas.config|" + SASL + "sasl.mechanism=PLAIN",
                "sasl.mechanism|" + SASL + "sasl.jaas.config=" + SCRAM + LOGIN + ";",
                "security.protocol|security.protocol=TLS",
                "security.protocol|security.protocol=SSL # for production",
                "request.timeout.ms|request.timeout.ms=5s",
                "metric.reporters|metric.reporters=com.example.Reporter",
                "ssl.protocol|" + TLS + "ssl.protocol=TLS13",
                "ssl.truststore.location|" + TLS + "ssl.truststore.location=DIR/absent.p12",
                "ssl.truststore.location|" + TLS + "ssl.truststore.location=DIR/client.properties",
                "ssl.truststore.type|" + TLS + "ssl.truststore.location=DIR/store.p12~ssl.truststore.type=P12",
                "ssl.truststore.password|" + TLS
                        + "ssl.truststore.location=DIR/store.p12~ssl.truststore.password=hunter2",
                "ssl.keystore.password|" + TLS + "ssl.keystore.location=DIR/store.p12~ssl.keystore.password=hunter2",
                "ssl.keystore.location|" + TLS + "ssl.keystore.location=DIR/store.p12",
            })
    void everyKindOfClientNamesFileAndKey(String key, String lines) throws Exception {
        for (String command : List.of("topic list", "produce orders x", "consume orders", "group list")) {
            assertInvalid(key, run(lines, command + " -b " + node.bootstrap()));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "acks|produce orders x|acks=some",
                "acks|produce orders x|acks=1~enable.idempotence=true",
                "transactional.id|produce orders x|transactional.id=one",
                "interceptor.classes|produce orders x|interceptor.classes=com.example.Interceptor",
                "isolation.level|consume orders|isolation.level=committed",
                "enable.auto.commit|consume orders|enable.auto.commit=true",
                "default.api.timeout.ms|topic list|default.api.timeout.ms=1~request.timeout.ms=2000",
                "ssl.cipher.suites|topic list --timeout 1|" + TLS + "ssl.cipher.suites=AES",
                "sasl.mechanism|topic list --timeout 1|" + SASL + "sasl.mechanism=scram~sasl.jaas.config=" + SCRAM
                        + LOGIN + ";",
            })
    void namesSettingsOfOneKindOfClient(String key, String command, String lines) throws Exception {
        assertInvalid(key, run(lines, command + " -b " + node.bootstrap()));
    }

    @Test
    @RequiresFeature("schemas")
    void namesSettingsThatHttpCommandsUse() throws Exception {
        String address = node.http().uri().getAuthority();

        assertInvalid("sasl.jaas.config", run(JAAS + SCRAM + LOGIN, "schema list --http " + address));
        assertInvalid("basic.auth.user.info", run("basic.auth.user.info=hunter2", "schema list --http " + address));
        assertInvalid(
                "ssl.truststore.location",
                run("ssl.truststore.location=DIR/absent.p12", "schema list --http https://" + address));
    }

    @Test
    void namesAnAddressWithoutPort() throws Exception {
        assertInvalid("bootstrap.servers", run("bootstrap.servers=127.0.0.1", "topic list"));
    }

    @Test
    void pointsToAMisspelledKey() throws Exception {
        assertInvalid(
                "sasl.jaas.config",
                run(SASL + "sasl.jass.config=" + SCRAM + LOGIN + ";", "topic list -b " + node.bootstrap()));
        assertThat(console.err()).contains("sasl.jass.config", "did you mean sasl.jaas.config?");
    }

    @Test
    void namesTheOptionForASettingThatOverridesTheFile() throws Exception {
        run("retries=1", "topic list -X retries=many -b " + node.bootstrap());

        assertThat(console.err()).contains("Invalid retries in -X");
    }

    @Test
    void ignoresSettingsThatTheCommandDoesNotUse() throws Exception {
        assertThat(run("acks=some~ssl.truststore.location=DIR/absent.p12", "topic list -b " + node.bootstrap()))
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void takesAMalformedEscapeForAUsageError() throws Exception {
        assertThat(run("ssl.truststore.location=C:\\" + "users", "topic list")).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("double backslashes");
    }

    private void assertInvalid(String key, int exitCode) {
        assertThat(console.err())
                .contains("Invalid " + key + " in " + file + ": ")
                .doesNotContain("Unexpected", "hunter2");
        assertThat(exitCode).isEqualTo(ExitCode.USAGE);
    }

    private int run(String lines, String command) throws Exception {
        Files.writeString(file, lines.replace("~", "\n").replace("DIR", dir.toString()));
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.addAll(List.of("--command-config", file.toString()));
        console = new CapturedConsole("");
        return CommandWiring.runner(
                        console.console(),
                        request -> {
                            throw new AssertionError("no node is to be started");
                        },
                        SystemClock.INSTANCE)
                .run(words.toArray(String[]::new));
    }
}
