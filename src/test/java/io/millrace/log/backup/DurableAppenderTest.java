package io.millrace.log.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableAppenderTest {
    @Test
    void appendsAnyLengthAtAnyPosition(@TempDir Path home) throws IOException {
        Random random = Seeds.random("DurableAppenderTest", 0);
        try (DurableAppender appender = new DurableAppender(Files.getFileStore(home))) {
            for (int start : List.of(0, 1, 4_095, 4_096, 10_000)) {
                for (int length : List.of(0, 1, 4_095, 4_096, 8_193, (4 << 20) + 5_000)) {
                    byte[] content = new byte[start + length];
                    random.nextBytes(content);
                    Path path = Files.write(home.resolve(start + "-" + length), Arrays.copyOf(content, start));

                    try (DurableAppender.File file = appender.open(path)) {
                        for (int at = start; at < content.length; ) {
                            int count = Math.min(content.length - at, 1 + random.nextInt(1 << 20));
                            file.write(Arrays.copyOfRange(content, at, at + count + 1), count);
                            at += count;
                        }
                        file.flush();
                    }

                    assertThat(Arrays.mismatch(Files.readAllBytes(path), content))
                            .as("the first wrong byte of %s", path)
                            .isEqualTo(-1);
                }
            }
        }
    }
}
