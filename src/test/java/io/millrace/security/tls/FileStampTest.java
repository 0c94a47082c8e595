package io.millrace.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileStampTest {
    @ParameterizedTest
    @ValueSource(strings = {"tls.crt", "tls.key"})
    void changesWhenAFileOfAKeystoreDirectoryIsRewritten(String name, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve(name), "old");
        FileStamp before = FileStamp.of(directory.toString());
        assertThat(FileStamp.of(directory.toString())).isEqualTo(before);

        Files.writeString(directory.resolve(name), "renewed");

        assertThat(FileStamp.of(directory.toString())).isNotEqualTo(before);
    }
}
