package io.millrace.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.server.CommandWiring;
import io.millrace.testkit.ManualClock;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultStreamTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int printVersion(FileOutputStream target) {
        Console console = new Console(
                InputStream.nullInputStream(), new ResultStream(target), new PrintStream(err, true, UTF_8), false);
        return CommandWiring.runner(
                        console,
                        request -> {
                            throw new AssertionError("starts no broker");
                        },
                        new ManualClock(0))
                .run("version");
    }

    @Test
    void failsACommandWhoseOutputFileIsIncomplete(@TempDir Path dir) throws IOException {
        try (var readOnly =
                new FileInputStream(Files.createFile(dir.resolve("out")).toFile())) {
            assertThat(printVersion(new FileOutputStream(readOnly.getFD()))).isEqualTo(ExitCode.FAILED);
        }
        assertThat(err.toString(UTF_8)).contains("Cannot write to standard output", "incomplete");
    }

    @Test
    void ignoresAnOutputThatIsGone() {
        assertThat(printVersion(new FileOutputStream(new FileDescriptor()))).isZero();
        assertThat(err.size()).isZero();
    }
}
