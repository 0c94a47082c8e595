package io.millrace.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class TrainingLoadIT {
    /** {@code bin/share-classes} discards the output, so a command line or a route that became invalid would go unnoticed. */
    @Test
    void reachesItsLastCommandOnBothKindsOfBroker(@TempDir Path home) throws Exception {
        try (ChildProcess command = FatJarNode.run(home, "load-classes", "--train", "--data", home.toString())) {
            assertThat(command.awaitExit(Duration.ofMinutes(8)))
                    .as(command::story)
                    .isZero();
            assertThat(home.resolve("alone/batches-0")).as(command::story).isDirectory();
            assertThat(home.resolve("node-3/batches-0")).as(command::story).isDirectory();
        }
    }
}
