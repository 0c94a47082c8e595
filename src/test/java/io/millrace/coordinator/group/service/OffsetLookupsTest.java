package io.millrace.coordinator.group.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.testkit.ManualClock;
import org.junit.jupiter.api.Test;

class OffsetLookupsTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final OffsetLookups.Key KEY = OffsetLookups.Key.of(PARTITION, "app", "/127.0.0.1");

    private final ManualClock clock = new ManualClock(0);
    private final OffsetLookups lookups = new OffsetLookups(clock);

    @Test
    void keepsTheLookupOfEachClientUntilItExpires() {
        lookups.add(PARTITION, "app", "/127.0.0.1", -1, 70);
        lookups.add(PARTITION, "exporter", "/127.0.0.1", -2, 0);
        assertThat(lookups.offset(KEY)).isEqualTo(70);

        clock.advanceMs(60_000);
        lookups.removeExpired();

        assertThat(lookups.offset(KEY)).isEqualTo(OffsetLookups.UNKNOWN);
    }

    @Test
    void aClientThatLooksUpBothEndsMayHaveStartedAtEither() {
        lookups.add(PARTITION, "app", "/127.0.0.1", -2, 0);

        lookups.add(PARTITION, "app", "/127.0.0.1", -1, 70);
        lookups.add(PARTITION, "app", "/127.0.0.1", -1, 71);

        assertThat(lookups.offset(KEY)).isEqualTo(OffsetLookups.UNKNOWN);
    }
}
