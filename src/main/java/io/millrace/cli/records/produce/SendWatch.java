package io.millrace.cli.records.produce;

import io.millrace.cli.client.ClientErrors;
import io.millrace.cli.client.OutageMessages;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DisplayFormat;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Tells slow from stuck for a command that produces, and reports why it waits. It counts its checks rather than reading a clock,
 * so a suspended process does not time out. Not thread-safe.
 */
final class SendWatch {
    static final long CHECK_INTERVAL_MS = 250;
    private static final long REPORT_INTERVAL_MS = 5_000;

    private final long timeoutMs;
    private final Supplier<Optional<String>> brokerError;
    private final Consumer<String> warnOnce;
    private final Consumer<String> progress;
    private long lastStored;
    private long reportedStored;
    private long silentMs;
    private long throttledMs;
    private long busyMs;

    /**
     * @param timeoutMs how long the oldest record may stay the oldest, beyond the delay of a quota
     * @param brokerError the name of the last Kafka error after which the producer has retried
     */
    SendWatch(
            long timeoutMs,
            Supplier<Optional<String>> brokerError,
            Consumer<String> warnOnce,
            Consumer<String> progress) {
        this.timeoutMs = timeoutMs;
        this.brokerError = brokerError;
        this.warnOnce = warnOnce;
        this.progress = progress;
    }

    /**
     * Returns whether to give up. Call it at its interval while the command waits for acknowledgments.
     *
     * @param stored the records that are acknowledged, up to the oldest one that is not
     * @param throttleMs the longest delay that a broker has recently imposed
     * @param isInputAhead whether the input has had to wait since the last call
     */
    boolean hasTimedOut(long stored, long throttleMs, boolean isInputAhead) {
        boolean hasAdvanced = stored > lastStored;
        lastStored = stored;
        silentMs = hasAdvanced ? 0 : silentMs + CHECK_INTERVAL_MS;
        throttledMs = Math.max(hasAdvanced ? 0 : throttledMs, throttleMs);
        if (throttleMs > 0) {
            warnOnce.accept(OutageMessages.THROTTLED);
        }
        if (silentMs - throttledMs >= REPORT_INTERVAL_MS) {
            warnOnce.accept("Waiting for the broker to acknowledge records. "
                    + brokerError
                            .get()
                            .map(name -> "Its last error is " + name + ".")
                            .orElse("It may be down or overloaded, or the network may be slow."));
        }
        busyMs += isInputAhead ? CHECK_INTERVAL_MS : 0;
        if (busyMs >= REPORT_INTERVAL_MS && stored > reportedStored) {
            progress.accept("Acknowledged so far: " + DisplayFormat.count(stored, "record") + ".");
            reportedStored = stored;
            busyMs = 0;
        }
        return silentMs >= timeoutMs + throttledMs;
    }

    /** Explains why a record was not stored. */
    CommandFailure explain(Exception cause) {
        return ClientErrors.explainSendFailure(cause, brokerError.get());
    }

    CommandFailure timeout() {
        TimeoutException late = new TimeoutException("No acknowledgment for " + silentMs / 1_000 + " s");
        return brokerError.get().isPresent()
                ? explain(late)
                : CommandFailure.failed(
                        "The produce request timed out: no acknowledgment arrived for " + silentMs / 1_000 + " s.",
                        late);
    }
}
