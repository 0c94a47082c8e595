package io.millrace.feature.mirror.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.security.plugin.SaslPlugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceSettingsTest {
    private final Path dir;

    SourceSettingsTest(@TempDir Path dir) {
        this.dir = dir;
    }

    private SourceSettings settings(Map<String, String> source) {
        return new SourceSettings(
                new MirrorLink("east", source, NameFilter.ALL, NameFilter.ALL, 0),
                Optional.of(dir),
                SaslPlugins.load(Optional.empty(), SaslPlugins.KEY));
    }

    @Test
    void takesWhatAFileOfThisNodeSaysBeforeWhatTheLinkSays() throws IOException {
        Files.writeString(dir.resolve("east.properties"), "sasl.jaas.config=of the node\nconfig.providers=file\n");
        Files.writeString(dir.resolve("west.properties"), "client.id=of another link\n");

        Map<String, Object> read = settings(
                        Map.of("bootstrap.servers", "kafka:9092", "sasl.jaas.config", "of the link"))
                .read();

        assertThat(read)
                .containsEntry("sasl.jaas.config", "of the node")
                .containsEntry("bootstrap.servers", "kafka:9092")
                .containsEntry("client.id", "millrace-mirror-east")
                .doesNotContainKey("config.providers");
    }

    @Test
    void saysWhichFileCannotBeRead() throws IOException {
        Files.createDirectory(dir.resolve("east.properties"));

        assertThatThrownBy(() -> settings(Map.of()).read())
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(dir.resolve("east.properties").toString());
    }

    @Test
    void letsAClientAskForTokensWhereTheLinkSaysButReadNoFiles() {
        settings(Map.of("sasl.oauthbearer.token.endpoint.url", "https://issuer.example/token"))
                .ofLink();
        settings(Map.of("sasl.oauthbearer.token.endpoint.url", "https://issuer.example/token"))
                .ofLink();
        settings(Map.of("sasl.oauthbearer.token.endpoint.url", "file:///etc/passwd"))
                .ofLink();

        assertThat(System.getProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls"))
                .containsOnlyOnce("https://issuer.example/token")
                .doesNotContain("file:");
    }
}
