package io.millrace.cli.terminal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsolePasswordTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkIsNotPartOfThePassword(String charset) throws IOException {
        Console console = reading("\uFEFFpässword \r\nsecond line".getBytes(Charset.forName(charset)));

        assertThat(console.readPassword()).contains("pässword ");
    }

    @Test
    void rejectsAPasswordInAnotherEncoding() {
        Console console = reading("pässword\n".getBytes(ISO_8859_1));

        assertThatThrownBy(console::readPassword).hasMessageContaining("not valid UTF-8");
    }

    private static Console reading(byte[] input) {
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream());
        return new Console(new ByteArrayInputStream(input), discarded, discarded, false);
    }
}
