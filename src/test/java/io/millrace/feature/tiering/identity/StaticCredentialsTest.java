package io.millrace.feature.tiering.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.feature.tiering.s3.Credentials;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StaticCredentialsTest {
    private static final Vertx VERTX = Vertx.vertx();

    private final Path file;

    StaticCredentialsTest(@TempDir Path home) {
        file = home.resolve("credentials");
    }

    @AfterAll
    static void close() {
        VERTX.close().await();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"_\"", "'_'", "\u201C_\u201D", "\u00A0_\u00A0", "\uFEFF_\u200B", " \"_\u00A0\"\r"})
    void removesQuotesAndWhitespaceAroundAKey(String pasted) throws IOException {
        String id = pasted.replace("_", "ID");
        String secret = pasted.replace("_", "s+/=");

        for (Credentials found : List.of(fromFile(id, secret), fromEnvironment(id, secret))) {
            assertThat(found.accessKey()).isEqualTo("ID");
            assertThat(found.secretKey().reveal()).isEqualTo("s+/=");
        }
    }

    @Test
    void readsAFileWithNoBreakSpacesAndAByteOrderMarkInTheMiddle() throws IOException {
        Files.writeString(
                file,
                "[a]\naws_access_key_id=A\n\uFEFF[profile b ]\n aws_access_key_id = ID # new\naws_secret_access_key = \"s #1\" ; new"
                        .replace(' ', '\u00A0')
                        .replace("s\u00A0#", "s #"));

        Credentials found =
                open(Map.of("remote.store.credentials.file", file.toString()), Map.of("AWS_PROFILE", "'b'"));

        assertThat(found.accessKey()).isEqualTo("ID");
        assertThat(found.secretKey().reveal()).isEqualTo("s #1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"it's", "\"pass", "two words", "p\u00E4ss"})
    void keepsThePasswordOfAnotherVendor(String secret) throws IOException {
        assertThat(fromFile("ID", secret).secretKey().reveal()).isEqualTo(secret);
    }

    @Test
    void rejectsAnInvisibleCharacterWithoutShowingTheSecret() throws IOException {
        assertThatThrownBy(() -> fromEnvironment("ID", "top\u00A0classified"))
                .hasMessageContainingAll("variable AWS_SECRET_ACCESS_KEY", "no-break space", "position 4")
                .hasMessageNotContaining("classified");
        assertThat(fromFile("ID", "top\u200Bclassified")).isEqualTo(Credentials.NONE);
    }

    @Test
    void rejectsAnUnpairedQuoteInTheAccessKey() {
        assertThatThrownBy(() -> fromEnvironment("\"ID", "s"))
                .hasMessageContainingAll("AWS_ACCESS_KEY_ID", "quotation mark");
    }

    private Credentials fromFile(String id, String secret) throws IOException {
        Files.writeString(file, "[default]\naws_access_key_id=" + id + "\naws_secret_access_key = " + secret + "\n");
        return open(Map.of("remote.store.credentials.file", file.toString()), Map.of());
    }

    private static Credentials fromEnvironment(String id, String secret) throws IOException {
        return open(Map.of(), Map.of("AWS_ACCESS_KEY_ID", id, "AWS_SECRET_ACCESS_KEY", secret));
    }

    private static Credentials open(Map<String, String> configs, Map<String, String> environment) throws IOException {
        return new StaticCredentials(
                        VERTX, MockCloud.broker(configs).remoteStore().orElseThrow(), environment)
                .current()
                .result();
    }
}
