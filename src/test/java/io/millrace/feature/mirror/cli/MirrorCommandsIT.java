package io.millrace.feature.mirror.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.terminal.ExitCode;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.ClientSession;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.InProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A migration, its rollback and a failover, with the commands and both brokers run from the fat jar. */
@Tag("slow")
@Tag("long")
class MirrorCommandsIT {
    private final Path dir;

    MirrorCommandsIT(@TempDir Path dir) {
        this.dir = dir;
    }

    /** Runs a command line that must succeed, and returns all its output. */
    private String run(String line) throws Exception {
        try (ChildProcess command = InProcessCommand.run(line.split(" ", -1))) {
            assertThat(command.awaitExit(ClientSession.PATIENCE))
                    .as(command.story())
                    .isEqualTo(ExitCode.OK);
            return command.stdout() + command.stderr();
        }
    }

    @Test
    void verifiesEachFailoverAndTheRollback() throws Exception {
        try (FatJarNode east = new FatJarNode(Files.createDirectory(dir.resolve("east")), Map.of());
                FatJarNode west = new FatJarNode(Files.createDirectory(dir.resolve("west")), Map.of())) {
            east.launch();
            west.start();
            east.awaitReady(ClientSession.PATIENCE);
            HttpProbe source = new HttpProbe(east.http());
            HttpProbe mirror = new HttpProbe(west.http());
            String http = " --http " + mirror.uri().getAuthority();
            source.createTopic("orders", 1);
            source.createTopic("refunds", 1);
            source.produceNumbers("orders", 0, 10);
            assertThat(run("migrate -y --from " + east.bootstrap() + http)).contains("Verified 2 partitions");

            assertThat(run("mirror failover orders -y" + http)).contains("No records were left behind");
            mirror.produceNumbers("orders", 10, 15);
            assertThat(run("mirror back -y --finish --quiet-period 0s --exclude-topics refunds --to " + east.bootstrap()
                            + " --bootstrap-server " + west.bootstrap()))
                    .contains("Replicated 5 records", "Verified 1 partition: no differences");

            east.process().kill();
            assertThat(run("mirror failover refunds -y" + http))
                    .contains("Now writable: refunds", "The data loss is unknown");
            mirror.produceNumbers("refunds", 0, 1);
        }
    }
}
