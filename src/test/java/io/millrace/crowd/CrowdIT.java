package io.millrace.crowd;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of the crowd test: all crowds on the same brokers. {@code bin/crowd-test} runs the long form. */
@Tag("alone")
class CrowdIT {
    @Test
    void oneBrokerServesBystandersBesideEveryCrowdAndLosesNothing(@TempDir Path home) throws Exception {
        CrowdRun.run(home, 1, Crowds.all(false), System.out::println);
    }

    @Test
    void threeBrokersServeBystandersBesideEveryCrowdAndLoseNothing(@TempDir Path home) throws Exception {
        CrowdRun.run(home, 3, Crowds.all(false), System.out::println);
    }
}
