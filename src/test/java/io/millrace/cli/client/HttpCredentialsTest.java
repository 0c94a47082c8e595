package io.millrace.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.terminal.CommandFailure;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpCredentialsTest {
    private static final Map<String, String> NOTHING = Map.of();
    private static final Map<String, String> OF_KAFKA = Map.of(
            "sasl.jaas.config",
            "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\"of \\\"kafka\\\"\";");

    private static String find(String node, Map<String, String> environment, Map<String, String> settings) {
        return HttpCredentials.find(URI.create(node), environment, settings, name -> Optional.of("typed by " + name))
                .map(login -> login.userInfo().reveal())
                .orElse("nobody");
    }

    @ParameterizedTest
    @CsvSource({
        "https://ann:secret@node:8080, eve:there,  ann:secret",
        "https://node:8080,            eve:a:b,    eve:a:b",
        "https://ann@node:8080,        ann:there,  ann:there",
        "https://ann@node:8080,        eve:there,  ann:typed by ann",
        "http://127.0.0.1:8080,        '',         nobody",
    })
    void isTakenFromTheAddressThenFromTheEnvironmentThenFromAPerson(String node, String variable, String login) {
        assertThat(find(node, Map.of("MILLRACE_LOGIN", variable), NOTHING)).isEqualTo(login);
    }

    @ParameterizedTest
    @CsvSource({
        "https://node.example:8080, true",
        "http://127.0.0.1:8080,     true",
        "http://localhost:8080,     true",
        "http://[::1]:8080,         true",
        "http://node.example:8080,  false",
        "http://127.example:8080,   false",
    })
    void isThatForKafkasPortWhereNobodyCanListen(String node, boolean found) {
        assertThat(find(node, NOTHING, OF_KAFKA)).isEqualTo(found ? "ann:of \"kafka\"" : "nobody");
    }

    @Test
    void mayStandInAFileAsForClientsOfARegistry() {
        assertThat(find("http://node.example:8080", NOTHING, Map.of("basic.auth.user.info", "ann:secret")))
                .isEqualTo("ann:secret");
    }

    @Test
    void saysWhatToDoWithoutATerminal() {
        assertThatThrownBy(() -> HttpCredentials.find(
                        URI.create("https://ann@node"), NOTHING, NOTHING, name -> Optional.empty()))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("MILLRACE_LOGIN=ann:PASSWORD")
                .hasMessageContaining("--command-config");
        assertThatThrownBy(() -> find("https://node", Map.of("MILLRACE_LOGIN", "secret"), NOTHING))
                .hasMessageContaining("NAME:PASSWORD")
                .hasMessageNotContaining("secret");
    }
}
