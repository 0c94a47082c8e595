package io.millrace.cli.terminal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class ConsoleTest {
    private static final String FOREIGN = "a\u001b[2K\r\nGROUP forged\tb\u009b\u0085é漢";

    @Test
    void whatOthersWroteStaysInItsCellAndLine() {
        CapturedConsole captured = new CapturedConsole("");
        Table table = new Table("GROUP", "STATE");
        table.row(FOREIGN, "STABLE");
        table.row("x", "EMPTY");

        table.print(captured.console());
        captured.console().printlnAndFlush(FOREIGN);
        captured.console().printErr(FOREIGN);

        String shown = "a\\u001b[2K\\r\\nGROUP forged\\tb\\u009b\\u0085é漢";
        assertThat(captured.out().lines())
                .containsExactly(
                        "GROUP" + " ".repeat(shown.length() - 3) + "STATE",
                        shown + "  STABLE",
                        "x" + " ".repeat(shown.length() + 1) + "EMPTY",
                        shown);
        assertThat(captured.err()).isEqualTo(shown + System.lineSeparator());
    }

    @Test
    void recordsSteerNoTerminalAndKeepTheirBytesElsewhere() throws Exception {
        byte[] record = (FOREIGN + "\u00c2\u00bf Â\n").getBytes(UTF_8);

        assertThat(written(record, false)).isEqualTo(record);
        assertThat(new String(written(record, true), UTF_8))
                .isEqualTo("a\\u001b[2K\\u000d\nGROUP forged\tb\\u009b\\u0085é漢\u00c2\u00bf Â\n");
        assertThat(written("\u00ff\u00c2x\u001b".getBytes(ISO_8859_1), true))
                .as("no text")
                .isEqualTo("\u00ff\u00c2x\\u001b".getBytes(ISO_8859_1));
    }

    private static byte[] written(byte[] record, boolean read) throws Exception {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(terminal, false, UTF_8);
        Console console = new Console(InputStream.nullInputStream(), out, out, read);

        console.records().write(record);
        console.flush();
        return terminal.toByteArray();
    }
}
