package io.millrace.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.InstalledFeatures;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("long")
class LoadClassesIT {
    /** {@code bin/share-classes} discards this output, so a command line that became invalid would go unnoticed. */
    @Test
    void runsItsCommandsAgainstTheBroker(@TempDir Path home) throws Exception {
        try (ChildProcess command = FatJarNode.run(
                home,
                "load-classes",
                "--data",
                home.toString(),
                "--client-java=" + ChildProcess.java(),
                "--client-java=-jar",
                "--client-java=" + FatJarNode.JAR)) {
            assertThat(command.awaitExit(Await.PATIENCE.multipliedBy(3)))
                    .as(command::story)
                    .isZero();
            assertThat(command.stdout().lines()).contains("record", "Produced 1 record to orders.");
            if (InstalledFeatures.contains("schemas")) {
                assertThat(command.stderr()).doesNotContain("millrace: ");
            }
        }
    }
}
