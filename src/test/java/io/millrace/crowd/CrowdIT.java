package io.millrace.crowd;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The short form of the crowd test: all crowds on the same broker. {@code scripts/crowd-test} runs the long form. */
@Tag("slow")
@Tag("long")
class CrowdIT {
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // It needs minutes of CPU time, and shares the machine.
    void oneBrokerServesBystandersBesideEveryCrowdAndLosesNothing(@TempDir Path home) throws Exception {
        CrowdRun.run(home, 1, Crowds.all(false), System.out::println);
    }
}
