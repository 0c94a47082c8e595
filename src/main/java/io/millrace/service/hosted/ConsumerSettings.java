package io.millrace.service.hosted;

import io.millrace.partition.service.FetchIsolation;

/**
 * The config of an {@link OffsetConsumer}. Immutable.
 *
 * @param reset where to start if there is no committed offset
 */
public record ConsumerSettings(
        HostedConsumer.PollSettings poll,
        OffsetReset reset,
        boolean autoCommit,
        int minBytes,
        FetchIsolation isolation) {
    /** Kafka's offset reset policies. */
    public enum OffsetReset {
        EARLIEST,
        LATEST,
        NONE
    }
}
