package io.millrace.log.backup;

import io.millrace.common.Clock;
import io.millrace.common.file.LastCompletion;
import java.nio.file.Path;

/** When a standalone broker last started with records missing. Nothing else shows it once their offsets have been reused. Stateless. */
public final class LastLoss {
    private static final String FILE_NAME = "millrace-last-loss";

    private LastLoss() {}

    public static void record(Path primary, Clock clock) {
        new LastCompletion(primary.resolve(FILE_NAME)).onCompleted(clock.nowMs());
    }

    /** Returns 0 if there has been none. Blocks on disk I/O. */
    public static long timeMs(Path primary) {
        return new LastCompletion(primary.resolve(FILE_NAME)).completedMs();
    }
}
