package io.millrace.feature.tiering.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsFileTest {
    private static final String PROD = "[prod]\naws_access_key_id=P\naws_secret_access_key=p\naws_session_token=t\n";
    private static final String DEFAULT =
            "[default]\r\n; old=1\r\naws_access_key_id = D\r\naws_secret_access_key = d+/=\r\n";
    private static final Map<String, String> KEYS = Map.of("AWS_ACCESS_KEY_ID", "D", "AWS_SECRET_ACCESS_KEY", "d+/=");

    private Path file;

    @BeforeEach
    void name(@TempDir Path home) {
        file = home.resolve("credentials");
    }

    @Test
    void takesTheDefaultProfileAndNothingOfOthers() throws IOException {
        Files.writeString(file, PROD + DEFAULT);

        assertThat(CredentialsFile.read(file, Optional.empty())).isEqualTo(KEYS);
        assertThat(CredentialsFile.read(file, Optional.of("prod"))).containsEntry("AWS_SESSION_TOKEN", "t");
    }

    @Test
    void takesTheOnlyProfileWhateverItsName() throws IOException {
        Files.writeString(file, PROD);

        assertThat(CredentialsFile.read(file, Optional.empty())).containsEntry("AWS_ACCESS_KEY_ID", "P");
    }

    @Test
    void guessesNoneOfSeveral() throws IOException {
        Files.writeString(file, PROD + PROD.replace("prod", "profile test"));

        assertThatThrownBy(() -> CredentialsFile.read(file, Optional.empty()))
                .hasMessageContaining("AWS_PROFILE to one of [prod, test]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsWhatEditorsSave(String encoding) throws IOException {
        Files.writeString(file, "\uFEFF" + DEFAULT + PROD, Charset.forName(encoding));

        assertThat(CredentialsFile.read(file, Optional.empty())).isEqualTo(KEYS);
    }
}
