package io.millrace.feature.tiering.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.log.LogFixture;
import io.millrace.metadata.log.MetadataLogOrigin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CloneMarkerTest {
    @Test
    void aCopyStaysMarkedAcrossRestartsUntilTheOperatorDeletesTheFile(@TempDir Path home) throws IOException {
        Path original = Files.createDirectories(home.resolve("original"));
        Path copy = home.resolve("copy");
        assertThat(start(original)).isEmpty();
        Files.createFile(original.resolve("millrace.activity"));

        LogFixture.copyTree(original, copy);

        assertThat(start(original)).isEmpty();
        assertThat(start(copy)).isPresent();
        assertThat(start(copy).orElseThrow())
                .contains(copy.resolve("millrace.clone").toString());
        Files.delete(copy.resolve("millrace.clone"));
        assertThat(start(copy)).isEmpty();
    }

    private static Optional<String> start(Path directory) throws IOException {
        CloneMarker.writeIfCopied(BrokerConfig.defaults()
                .with("log.dirs", directory.toString())
                .with("remote.store.bucket", "records")
                .with("remote.log.storage.system.enable", "true"));
        new MetadataLogOrigin(directory).record();
        return CloneMarker.alertMessage(directory);
    }
}
