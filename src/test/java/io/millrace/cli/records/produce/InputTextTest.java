package io.millrace.cli.records.produce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.cli.terminal.CommandFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** One file of lines as several systems save it, and bytes that are none. */
class InputTextTest {
    private final CapturedConsole console = new CapturedConsole("");

    private List<String> read(byte[] file, String... options) throws IOException {
        InputText text = CommandLine.populateCommand(new InputText(), options);
        ByteLines lines = text.lines(new ByteArrayInputStream(file), 100);
        List<String> read = new ArrayList<>();
        for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
            text.warnIfNotText(line.get(), lines, console.console());
            read.add(new String(line.get(), StandardCharsets.UTF_8));
        }
        return read;
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, '\uFEFF', '\n'",
        "UTF-8, '\uFEFF', '\r\n'",
        "UTF-8, '', '\r\n'",
        "UTF-16LE, '\uFEFF', '\r\n'",
        "UTF-16BE, '\uFEFF', '\n'"
    })
    void givesTheSameLinesHoweverTheyWereSaved(String charset, String mark, String end) throws IOException {
        byte[] file = (mark + "Zo\u00eb" + end + end + "last").getBytes(Charset.forName(charset));

        assertThat(read(file)).containsExactly("Zo\u00eb", "", "last");
        assertThat(console.err()).isEmpty();
    }

    @Test
    void keepsEveryByteWhenTheyAreRaw() throws IOException {
        byte[] file = "\uFEFFa\r\nb\0\r".getBytes(StandardCharsets.UTF_8);

        assertThat(read(file, "--raw")).containsExactly("\uFEFFa\r", "b\0\r");
        assertThat(console.err()).isEmpty();
    }

    @Test
    void readsACodePageThatIsNamedAndSaysWhenOneIsNot() throws IOException {
        byte[] file = "a\nZo\u00eb".getBytes(StandardCharsets.ISO_8859_1);

        assertThat(read(file, "--encoding", "windows-1252")).containsExactly("a", "Zo\u00eb");
        assertThat(console.err()).isEmpty();
        assertThat(read(file)).hasSize(2);
        assertThat(console.err()).contains("Line 2 is not valid UTF-8", "--encoding");
    }

    @Test
    void saysThatCarriageReturnsAloneEndNoLine() throws IOException {
        assertThat(read("a\rb".getBytes(StandardCharsets.UTF_8))).containsExactly("a\rb");
        assertThat(console.err()).contains("carriage return");
    }

    @Test
    void refusesAnEncodingThatIsNotKnown() {
        assertThatThrownBy(() -> read(new byte[0], "--encoding", "klingon"))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("klingon");
    }
}
