package io.millrace.feature.queues.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LargeRecordPermitTest {
    @Test
    void belongsToOneTaskUntilItsLastRelease() {
        LargeRecordPermit permit = new LargeRecordPermit();
        assertThat(permit.tryAcquire("one")).isTrue();
        assertThat(permit.tryAcquire("one")).isTrue();

        permit.release();

        assertThat(permit.tryAcquire("other")).isFalse();
        permit.release();
        assertThat(permit.tryAcquire("other")).isTrue();
    }
}
