package io.millrace.server.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigException;
import io.millrace.security.own.GeneratedSecrets;
import io.millrace.testkit.ManualClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code --listen} takes, makes and keeps. */
class SecureListenerSetupTest {
    private final ManualClock clock = new ManualClock(1_700_000_000_000L);

    private final Path data;

    SecureListenerSetupTest(@TempDir Path data) {
        this.data = data;
    }

    private BrokerConfig config() {
        return BrokerConfig.defaults().with("log.dirs", data.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, 0.0.0.0, 9092",
        "' 10.0.0.5:9093 ', 10.0.0.5, 9093",
        "::1, [::1], 9092",
        "[::]:9094, [::], 9094",
        "broker-1.example, broker-1.example, 9092"
    })
    void takesAddressesAsPeopleWriteThem(String typed, String host, int port) throws ConfigException {
        assertThat(SecureListenerSetup.of(typed)).isEqualTo(new SecureListenerSetup(host, port));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ":9092", "10.0.0.5:0", "10.0.0.5:65536", "a,b", "PLAINTEXT://a:1", "[::1"})
    void refusesWhatIsNoAddress(String typed) {
        assertThatThrownBy(() -> SecureListenerSetup.of(typed))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("'" + typed + "' for --listen");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, false", "localhost, false", "0.0.0.0, false", "127.1, true"})
    void warnsOfANameThatOnlyThisMachineCanReach(String host, boolean warns) throws ConfigException {
        // The resolver takes 127.1 as a name of 127.0.0.1, without a hosts file.
        assertThat(SecureListenerSetup.of(host).loopbackWarning().isPresent()).isEqualTo(warns);
    }

    @Test
    void keepsTheLoginAndFollowsTheAddress() throws Exception {
        SecureListenerSetup.of("127.0.0.1:9092").prepare(config(), clock);
        GeneratedSecrets secrets = new GeneratedSecrets(data.resolve("secrets"));
        String login = Files.readString(secrets.clientConfigFile());
        String authority = Files.readString(data.resolve("secrets/authority.pem"));
        assertThat(secrets.pendingPassword()).isPresent();
        secrets.discardPendingPassword();

        Map<String, String> settings = SecureListenerSetup.of("127.0.0.1:9093").prepare(config(), clock);

        assertThat(settings)
                .containsEntry("listeners", "SASL_SSL://127.0.0.1:9093")
                .containsEntry("http.login", "true")
                .containsEntry("super.users", "User:admin");
        assertThat(Files.readString(secrets.clientConfigFile())).isEqualTo(login.replace(":9092", ":9093"));
        assertThat(Files.readString(data.resolve("secrets/authority.pem"))).isEqualTo(authority);
        assertThat(secrets.pendingPassword()).isEmpty();
    }

    @Test
    void makesUpForAStartThatWasCutShort() throws Exception {
        Files.createDirectory(data.resolve("secrets.new"));
        Files.writeString(data.resolve("secrets.new/authority.pem"), "half");

        SecureListenerSetup.of("127.0.0.1").prepare(config(), clock);

        assertThat(new GeneratedSecrets(data.resolve("secrets")).pendingPassword())
                .isPresent();
        assertThat(data.resolve("secrets.new")).doesNotExist();
    }

    @Test
    void saysWhichDirectoryItNeeds() throws Exception {
        Path file = Files.createFile(data.resolve("orders.csv"));

        assertThatThrownBy(() -> SecureListenerSetup.of("127.0.0.1")
                        .prepare(BrokerConfig.defaults().with("log.dirs", file.toString()), clock))
                .hasMessageContaining("credentials for --listen in " + file.resolve("secrets"))
                .hasMessageContaining("--data");
    }
}
