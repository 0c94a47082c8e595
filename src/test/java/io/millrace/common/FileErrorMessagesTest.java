package io.millrace.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class FileErrorMessagesTest {
    @Test
    void saysMoreThanThePathWhereTheJdkDoesNot() {
        assertThat(FileErrorMessages.of(new AccessDeniedException("/data"))).isEqualTo("permission denied for /data");
        assertThat(FileErrorMessages.of(new NoSuchFileException("/data"))).isEqualTo("/data does not exist");
        assertThat(FileErrorMessages.of(new FileAlreadyExistsException("/data")))
                .isEqualTo("/data is not a directory");
        assertThat(FileErrorMessages.of(new FileSystemException("/data", null, "Read-only file system")))
                .isEqualTo("/data: Read-only file system");
        assertThat(FileErrorMessages.of(new IOException("No space left on device")))
                .isEqualTo("No space left on device");
        assertThat(FileErrorMessages.of(new IOException())).isEqualTo("IOException");
    }
}
