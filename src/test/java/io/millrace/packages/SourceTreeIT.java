package io.millrace.packages;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the README begins with: a clone, and {@code bin/millrace} in it. */
@Tag("programs")
@Tag("alone")
@Tag("long")
class SourceTreeIT {
    @Test
    void aCloneBuildsAndRuns(@TempDir Path home) throws Exception {
        Path clone = home.resolve("clone");
        String url = Path.of("").toAbsolutePath().toUri().toString();
        InstalledMillrace.succeed("git", "clone", "-q", "--depth", "1", url, clone.toString());

        new InstalledMillrace(home, List.of(clone.resolve("bin/millrace").toString()))
                .doesTheMainJob(clone.resolve("target"));
    }
}
