package io.millrace.interleaving;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Rounds;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
class ParkedFetchInterleavingTest {
    /** With {@code bin/test --long}, the search takes five minutes on two cores that it shares with other tests. */
    @Test
    @Timeout(value = 16, unit = TimeUnit.MINUTES)
    void aParkedFetchIsWokenExactlyOnce() throws Exception {
        List<String> command = ChildProcess.smallJvm(
                "-Xmx512m",
                "-ea",
                "-XX:ActiveProcessorCount=1", // Lincheck's threads then yield instead of spinning.
                "-Djdk.attach.allowAttachSelf=true",
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
                "--add-opens=java.base/java.util.function=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                LincheckSearch.class.getName(),
                Integer.toString(Rounds.of("millrace.interleavings", 300, 5_000)));

        try (ChildProcess search = ChildProcess.start("Lincheck", command)) {
            int exitCode = search.awaitExit(Duration.ofMinutes(15));

            assertThat(exitCode).as(search::story).isZero();
            assertThat(search.stdout()).contains("passed: ");
        }
    }
}
