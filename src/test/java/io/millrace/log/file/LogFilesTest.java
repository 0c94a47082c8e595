package io.millrace.log.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFilesTest {
    /** The disk that a log directory is on may be gone, and come back. */
    @Test
    void makesNoDirectoryInThePlaceOfALostLogDirectory(@TempDir Path home) throws IOException {
        Path there = Files.createDirectory(home.resolve("data")).resolve("orders-0");

        LogFiles.makeDirectory(there);
        LogFiles.makeDirectory(there);

        assertThat(there).isDirectory();
        assertThatThrownBy(() -> LogFiles.makeDirectory(home.resolve("lost").resolve("orders-0")))
                .isInstanceOf(NoSuchFileException.class);
        assertThat(home.resolve("lost")).doesNotExist();
    }
}
