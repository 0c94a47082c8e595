package io.millrace.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.fault.power.DiaryProvider;
import io.millrace.testkit.ChildProcess;
import io.millrace.testkit.Rounds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A broker starts on whatever a power cut leaves of its files, with everything that was acknowledged and nothing that was deleted. See
 * {@link PowerCuts}. {@code -Dmillrace.fault.cuts=N} sets the number of cuts.
 */
@Tag("fault")
class PowerCutIT {
    private static final Duration PATIENCE_FOR_ONE = Duration.ofMinutes(1);
    private static final int CUTS = Rounds.of("millrace.fault.cuts", 4, 10);

    @Test
    void keepsWhatItAcknowledgedWhateverTheDiskLoses(@TempDir Path home) throws Exception {
        long seed = System.nanoTime();
        List<String> command = List.of(
                ChildProcess.java(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.nio.file.spi.DefaultFileSystemProvider=" + DiaryProvider.class.getName(),
                "-cp",
                System.getProperty("java.class.path"),
                PowerCuts.class.getName(),
                home.toString(),
                Integer.toString(CUTS),
                Long.toString(seed));

        try (ChildProcess cuts = ChildProcess.start("power cuts", command)) {
            int exit = cuts.awaitExit(PATIENCE_FOR_ONE.multipliedBy(CUTS));

            assertThat(exit).as(cuts.story()).isZero();
            System.out.println(cuts.stdout());
        }
    }
}
