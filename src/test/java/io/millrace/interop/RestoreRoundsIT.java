package io.millrace.interop;

import static io.millrace.interop.RestoreRounds.Event.LOST_RESPONSES;
import static io.millrace.interop.RestoreRounds.Event.NEW_NAME;
import static io.millrace.interop.RestoreRounds.Event.NONE;
import static io.millrace.interop.RestoreRounds.Event.RECREATION;

import io.millrace.testkit.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@code scripts/restore-test}: one broker, and the Java client. */
class RestoreRoundsIT {
    @Test
    void noRecordIsLostDuplicatedOrMisplaced(@TempDir Path home) throws Exception {
        List<String> client = ChildProcess.smallJvm(
                "-Xmx96m", "-cp", System.getProperty("java.class.path"), RestoreProducer.class.getName());
        try (RestoreRounds rounds = new RestoreRounds(home, 1)) {
            rounds.run(
                    Map.of("java", client), List.of(NONE, NONE, RECREATION, NEW_NAME, LOST_RESPONSES, LOST_RESPONSES));
        }
    }
}
