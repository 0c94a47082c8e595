package io.millrace.http.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.security.quota.ClientQuotas;
import io.millrace.security.quota.ClientQuotas.Limit;
import io.millrace.security.quota.QuotaChange;
import io.millrace.security.quota.QuotaKind;
import io.millrace.security.quota.QuotaMeters;
import io.millrace.testkit.ManualClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuotaRatesTest {
    private final ManualClock clock = new ManualClock(1_000_000);
    private final ClientQuotas quotas = ClientQuotas.NONE.with(
            new QuotaChange(List.of(new QuotaChange.EntityComponent("user", Optional.of("ann"))), List.of()).entity(),
            Map.of(QuotaKind.PRODUCED_BYTES, 1_000.0));
    private final Limit limit =
            quotas.of(QuotaKind.PRODUCED_BYTES, "ann", "app").orElseThrow();
    private final QuotaMeters meters = new QuotaMeters(() -> quotas, 10_000, clock);
    private final QuotaRates rates = new QuotaRates(meters, clock);

    private Optional<Double> now() {
        return rates.current().of(limit.key());
    }

    @Test
    void areKnownFromTheSecondLookOn() {
        meters.record(limit, 4_000);
        assertThat(now()).isEmpty();

        clock.advanceMs(2_000);
        meters.record(limit, 300);

        assertThat(now()).contains(150.0);
        clock.advanceMs(100);
        assertThat(now()).as("asked again at once").contains(150.0);
    }

    @Test
    void areThoseOfBurstsTogether() {
        now();
        for (int burst = 0; burst < 20; burst++) {
            meters.record(limit, 5_000);
            clock.advanceMs(1_000);
            now();
            for (int quiet = 0; quiet < 4; quiet++) {
                clock.advanceMs(1_000);
                now();
            }
        }

        assertThat(now().orElseThrow()).isBetween(700.0, 1_300.0);
    }

    @Test
    void sayNothingOfLongAgo() {
        now();
        meters.record(limit, 4_000);
        clock.advanceMs(3_600_000);

        assertThat(now()).isEmpty();

        clock.advanceMs(1_000);
        assertThat(now()).contains(0.0);
    }
}
