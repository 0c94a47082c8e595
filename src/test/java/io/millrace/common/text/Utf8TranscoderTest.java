package io.millrace.common.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Utf8TranscoderTest {
    private static final String TEXT = "{\"a\":\"Zo\u00eb \u20ac \uD83D\uDE00\"}\r\n";

    private static String read(Utf8Transcoder stream, byte[] bytes, Random random) throws IOException {
        ByteArrayOutputStream read = new ByteArrayOutputStream();
        int at = 0;
        while (at < bytes.length) {
            int length = Math.min(bytes.length - at, 1 + random.nextInt(7));
            read.write(stream.next(Arrays.copyOfRange(bytes, at, at + length)));
            at += length;
        }
        read.write(stream.end());
        return read.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void knowsAnEncodingByItsMarkHoweverTheTextIsCut(String charset) throws IOException {
        byte[] marked = ("\uFEFF" + TEXT).getBytes(Charset.forName(charset));
        Random random = new Random(5);

        for (int round = 0; round < 100; round++) {
            assertThat(read(Utf8Transcoder.ofBytes(Optional.empty()), marked, random))
                    .isEqualTo(TEXT);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, ",
        "UTF-8, US-ASCII",
        "UTF-16LE, ",
        "UTF-16BE, ",
        "UTF-16LE, UTF-16",
        "UTF-16BE, UTF-8",
        "UTF-16LE, UTF-16LE",
    })
    void knowsTextWithoutAMark(String charset, String declared) throws IOException {
        Optional<Charset> said = Optional.ofNullable(declared).map(Charset::forName);

        String read = read(Utf8Transcoder.ofText(said), TEXT.getBytes(Charset.forName(charset)), new Random(6));

        assertThat(read).isEqualTo(TEXT);
    }

    @Test
    void readsACodePageThatIsNamed() throws IOException {
        Utf8Transcoder stream = Utf8Transcoder.ofBytes(Optional.of(Charset.forName("windows-1252")));

        assertThat(read(stream, new byte[] {'Z', 'o', (byte) 0xEB, (byte) 0x80}, new Random(7)))
                .isEqualTo("Zo\u00eb\u20ac");
    }

    @Test
    void changesNoByteWithoutAMark() throws IOException {
        byte[] bytes = new byte[1_000];
        new Random(8).nextBytes(bytes);
        bytes[0] = 'x';
        bytes[1] = (byte) 0xEB;

        byte[] read = new TranscodingInputStream(
                        new ByteArrayInputStream(bytes), Utf8Transcoder.ofBytes(Optional.empty()))
                .readAllBytes();

        assertThat(read).isEqualTo(bytes);
    }

    @Test
    void doesNotGuessWhetherZerosAreText() {
        byte[] bytes = {'a', 0, 'b', 0};

        assertThatThrownBy(() -> read(Utf8Transcoder.ofBytes(Optional.empty()), bytes, new Random(9)))
                .hasMessageContaining("appears to be UTF-16LE");
    }

    @Test
    void saysThatATextEndsInTheMiddleOfACharacter() {
        byte[] bytes = {(byte) 0xFF, (byte) 0xFE, 'a', 0, 'b'};

        assertThatThrownBy(() -> read(Utf8Transcoder.ofText(Optional.empty()), bytes, new Random(10)))
                .isInstanceOf(UnreadableTextException.class)
                .hasMessageContaining("UTF-16LE");
    }

    @Test
    void givesTheFirstLineWithoutWaitingForMore() throws IOException {
        Utf8Transcoder stream = Utf8Transcoder.ofText(Optional.empty());

        assertThat(stream.next(new byte[] {'1', '\n'})).containsExactly('1', '\n');
    }
}
