package io.millrace.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForeignFilesTest {
    private final Path dir;
    private final Path segment;

    ForeignFilesTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        segment = Files.createFile(
                Files.createDirectory(dir.resolve("__consumer_offsets-0")).resolve("00000000000000000000.log"));
    }

    @Test
    void namesAFileOfAnotherUserItsOwnerAndTheFix() throws IOException {
        assertThatThrownBy(
                        () -> ForeignFiles.check(List.of(dir.resolve("missing"), dir), file -> !file.equals(segment)))
                .hasMessageContainingAll(
                        segment.toString(), Files.getOwner(segment).getName(), "chown -R USER " + dir);
    }

    @Test
    void checksTheCheckpointsButNotEveryLogOfALargeBroker() throws IOException {
        for (int partition = 0; partition < 2_000; partition++) {
            Files.createDirectory(dir.resolve("orders-" + partition));
        }
        Path checkpoint = Files.createFile(dir.resolve("recovery-point-offset-checkpoint"));
        List<Path> checked = new ArrayList<>();

        ForeignFiles.check(List.of(dir), checked::add);

        assertThat(checked).contains(checkpoint).hasSizeLessThan(1_100);
    }

    @Test
    void ignoresWhatIsNoLogAndWhatNotEvenItsOwnerCanWrite() throws IOException {
        Path other = Files.createDirectory(dir.resolve("lost+found"));
        Files.setPosixFilePermissions(segment, PosixFilePermissions.fromString("r--r--r--"));

        assertThatCode(() -> ForeignFiles.check(List.of(dir), file -> !file.equals(other) && !file.equals(segment)))
                .doesNotThrowAnyException();
    }
}
