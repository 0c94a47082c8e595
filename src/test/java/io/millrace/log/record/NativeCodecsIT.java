package io.millrace.log.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.SmallDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("fault")
@Tag("root")
class NativeCodecsIT {
    @Test
    void skipsADirectoryOnAFullDisk(@TempDir Path home) throws Exception {
        try (SmallDisk disk = SmallDisk.mount(Files.createDirectory(home.resolve("small")), 1)) {
            disk.fillUp();

            String output = NativeCodecsTest.run(disk.root(), home.resolve("data"));

            assertThat(output).contains("SNAPPY: loaded", "ZSTD: loaded");
        }
    }
}
