package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.start.StartRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerConfigLoaderTest {
    private final Path dir;

    BrokerConfigLoaderTest(@TempDir Path dir) {
        this.dir = dir;
    }

    @Test
    void checkRejectsInvalidAlertReceiversWithoutShowingThem() throws IOException {
        List<String> errors = errors("hooks.example.org/secret", "ftp://secret@mail.example.org");

        assertThat(errors).hasSize(2).noneMatch(error -> error.contains("secret"));
        assertThat(String.join(" ", errors)).contains("alert.webhook.url", "https://", "alert.mail.server");
    }

    @Test
    void checkAcceptsValidAlertReceivers() throws IOException {
        assertThat(errors("https://hooks.example.org/secret", "mail.example.org:25"))
                .isEmpty();
    }

    private List<String> errors(String webhook, String mailServer) throws IOException {
        Path file = Files.write(
                dir.resolve("millrace.properties"),
                List.of("log.dirs=" + dir, "alert.webhook.url=" + webhook, "alert.mail.server=" + mailServer));
        return BrokerConfigLoader.check(new StartRequest(Optional.of(file), Map.of(), false))
                .errors();
    }
}
