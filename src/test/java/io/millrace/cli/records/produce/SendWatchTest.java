package io.millrace.cli.records.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cli.client.OutageMessages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SendWatchTest {
    private final Set<String> warnings = new HashSet<>();
    private final List<String> progress = new ArrayList<>();
    private final SendWatch watch = new SendWatch(30_000, Optional::empty, warnings::add, progress::add);

    @Test
    void waitsForAsLongAsAcknowledgmentsArrive() {
        for (long elapsedMs = 0; elapsedMs < 3_600_000; elapsedMs += SendWatch.CHECK_INTERVAL_MS) {
            assertThat(watch.hasTimedOut(elapsedMs / 20_000, 0, true)).isFalse();
        }

        assertThat(warnings).singleElement().asString().contains("network");
        assertThat(progress).hasSize(179);
    }

    @Test
    void addsTheDelayOfAQuotaToTheTimeoutAlthoughItsMetricExpires() {
        long elapsedMs = 0;
        while (!watch.hasTimedOut(1, elapsedMs < 30_000 ? 80_000 : 0, true)) {
            elapsedMs += SendWatch.CHECK_INTERVAL_MS;
        }

        assertThat(elapsedMs).isEqualTo(110_000);
        assertThat(warnings).contains(OutageMessages.THROTTLED);
    }
}
