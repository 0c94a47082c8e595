package io.millrace.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnescapedPathCheckTest {
    private final Path file;

    UnescapedPathCheckTest(@TempDir Path dir) {
        this.file = dir.resolve("server.properties");
    }

    @Test
    void saysWhatIsReadInPlaceOfAPath() throws IOException {
        Files.writeString(file, "log.dirs=C:\\data\r\nssl.keystore.location = C:\\\\keys\\server.p12\n");

        assertThat(UnescapedPathCheck.warning(file))
                .hasValue("Unescaped backslashes are dropped in " + file + ": log.dirs is read as 'C:data',"
                        + " ssl.keystore.location is read as 'C:\\keysserver.p12'."
                        + " Use double backslashes or forward slashes: C:\\\\data or C:/data.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log.dirs=C:\\\\data\\\\kafka",
                "log.dirs=C:/data",
                "log.dirs=/data/Zo\\u00eb,\\\n  /my\\ data",
                "ssl.keystore.password=pass\\word",
                "# log.dirs=C:\\data",
            })
    void isSilentWhereNothingIsLost(String line) throws IOException {
        Files.writeString(file, line + "\n");

        assertThat(UnescapedPathCheck.warning(file)).isEmpty();
    }
}
