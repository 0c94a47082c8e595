package io.millrace.cli.records.produce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.cli.terminal.CommandFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteLinesTest {
    @Test
    void keepsBytesAsTheyAreAndNeedsNoLastNewline() throws IOException {
        ByteLines lines = lines("a\u00ff\n\n\rb", 10);

        List<String> read = new ArrayList<>();
        for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
            read.add(new String(line.get(), StandardCharsets.ISO_8859_1));
        }

        assertThat(read).containsExactly("a\u00ff", "", "\rb");
    }

    @Test
    void takesOnlyWellFormedUtf8ForPlain() throws IOException {
        ByteLines lines = lines("caf\u00c3\u00a9\r\ncaf\u00c3\ncaf\u00c3\u00a9\rnoir\n\u00c3\u00a9", 20);

        List<Boolean> plain = new ArrayList<>();
        while (lines.next().isPresent()) {
            plain.add(lines.isPlain());
        }

        assertThat(plain).containsExactly(true, false, false, true);
    }

    @Test
    void refusesALineBeyondTheBoundAndNamesIt() throws IOException {
        ByteLines lines = lines("12345\n123456\n", 5);
        lines.next();

        assertThatThrownBy(lines::next).isInstanceOf(CommandFailure.class).hasMessageContaining("Line 2");
    }

    @Test
    void splitsLikeANaiveModelWhateverTheSizesOfLinesAndReads() throws IOException {
        Random random = new Random(1);
        List<String> expected = new ArrayList<>();
        StringBuilder input = new StringBuilder();
        for (int count = 0; count < 500; count++) {
            StringBuilder line = new StringBuilder("x".repeat(random.nextInt(count % 50 == 0 ? 300_000 : 40)));
            if (random.nextBoolean()) {
                line.insert(
                        random.nextInt(line.length() + 1), "\r\t\0\u000e\u0080\u00ff".charAt(random.nextInt(6)) + "y");
            }
            expected.add(line.toString());
            input.append(line).append(random.nextBoolean() ? "\n" : "\r\n");
        }
        InputStream pipe = new ByteArrayInputStream(input.toString().getBytes(StandardCharsets.ISO_8859_1)) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, 1 + random.nextInt(random.nextInt(20) == 0 ? length : 30));
            }
        };

        ByteLines lines = new ByteLines(pipe, 300_003, true);

        for (String line : expected) {
            assertThat(new String(lines.next().orElseThrow(), StandardCharsets.ISO_8859_1))
                    .isEqualTo(line);
            assertThat(lines.isPlain()).isEqualTo(line.chars().allMatch(each -> each > '\r' && each < 0x80));
        }
        assertThat(lines.next()).isEmpty();
    }

    private static ByteLines lines(String text, int maxLineBytes) {
        return new ByteLines(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)), maxLineBytes, true);
    }
}
