package io.millrace.common.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoriesTest {
    @Test
    void doesNotCreateAMissingParent(@TempDir Path home) throws IOException {
        Path there = Files.createDirectory(home.resolve("data")).resolve("orders-0");

        Directories.createWithoutParent(there);
        Directories.createWithoutParent(there);

        assertThat(there).isDirectory();
        assertThatThrownBy(() ->
                        Directories.createWithoutParent(home.resolve("lost").resolve("orders-0")))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageContaining(home.resolve("lost") + " does not exist");
        assertThat(home.resolve("lost")).doesNotExist();
    }
}
