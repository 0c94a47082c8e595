package io.millrace.service.consume;

import io.millrace.partition.service.FetchIsolation;
import java.util.Optional;

/** The limits and defaults of one read. Waits that clients do not choose stay below the idle timeouts of load balancers. */
public final class ReadLimits {
    public static final int DEFAULT_BYTES = 1 << 20;
    public static final int MAX_BYTES = 16 << 20;
    public static final int DEFAULT_WAIT_MS = 20_000;
    public static final int MAX_WAIT_MS = 60_000;

    /** The longest silence of a stream. */
    public static final int KEEP_ALIVE_MS = 10_000;

    private ReadLimits() {}

    /** Returns the isolation level that has this name in Kafka. */
    public static Optional<FetchIsolation> isolation(String name) {
        return switch (name) {
            case "read_uncommitted" -> Optional.of(FetchIsolation.HIGH_WATERMARK);
            case "read_committed" -> Optional.of(FetchIsolation.LAST_STABLE_OFFSET);
            default -> Optional.empty();
        };
    }
}
