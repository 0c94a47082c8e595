package io.millrace.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class FileReasonsTest {
    @Test
    void saysMoreThanThePathWhereTheJdkDoesNot() {
        assertThat(FileReasons.of(new AccessDeniedException("/data"))).isEqualTo("permission denied for /data");
        assertThat(FileReasons.of(new NoSuchFileException("/data"))).isEqualTo("/data does not exist");
        assertThat(FileReasons.of(new FileAlreadyExistsException("/data"))).isEqualTo("/data is not a directory");
        assertThat(FileReasons.of(new FileSystemException("/data", null, "Read-only file system")))
                .isEqualTo("/data: Read-only file system");
        assertThat(FileReasons.of(new IOException("No space left on device"))).isEqualTo("No space left on device");
        assertThat(FileReasons.of(new IOException())).isEqualTo("IOException");
    }
}
