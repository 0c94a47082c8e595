package io.millrace.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.metrics.Traffic.Counts;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskForecastTest {
    private static final long HOUR_MS = 3_600_000;

    private static NodeSample sample(long timeMs, long usableBytes) {
        return new NodeSample(timeMs, Counts.NONE, 0, 0, 0, 0, List.of(usableBytes));
    }

    @Test
    void saysWhenADiskIsFullIfItGoesOnLikeThis() {
        List<NodeSample> samples = List.of(sample(0, 3_000), sample(HOUR_MS / 2, 2_500), sample(HOUR_MS, 2_000));

        assertThat(DiskForecast.hoursLeft(samples, 0, 2_000)).hasValue(2);
    }

    @Test
    void saysNothingOfADiskThatDoesNotFillUp() {
        assertThat(DiskForecast.hoursLeft(List.of(sample(0, 3_000), sample(HOUR_MS, 3_000)), 0, 3_000))
                .isEmpty();
    }

    @Test
    void countsOnTheRoomThatWasMadeSinceTheLastSample() {
        List<NodeSample> samples = List.of(sample(0, 3_000), sample(HOUR_MS, 0));

        assertThat(DiskForecast.hoursLeft(samples, 0, 2_900)).hasValue(29);
        assertThat(DiskForecast.hoursLeft(samples, 0, 3_100)).isEmpty();
    }

    @Test
    void saysNothingAfterABurstOrOfADirectoryThatWasNotThere() {
        assertThat(DiskForecast.hoursLeft(List.of(sample(0, 3_000), sample(HOUR_MS / 12, 2_950)), 0, 2_950))
                .isEmpty();
        assertThat(DiskForecast.hoursLeft(List.of(sample(0, 3_000), sample(HOUR_MS, 2_000)), 1, 2_000))
                .isEmpty();
        assertThat(DiskForecast.hoursLeft(List.of(), 0, 2_000)).isEmpty();
    }

    @Test
    void warnsOfADiskThatIsFullInMinutesSoonAfterTheStart() {
        List<NodeSample> minute = List.of(sample(0, 7_000), sample(60_000, 6_000));

        assertThat(DiskForecast.hoursLeft(minute, 0, 6_000)).hasValue(0.1);
        assertThat(DiskForecast.hoursLeft(List.of(sample(0, 7_000), sample(30_000, 6_000)), 0, 6_000))
                .isEmpty();
    }

    @Test
    void looksAtTheLastMinuteByItself() {
        List<NodeSample> hour = List.of(sample(0, 7_000), sample(HOUR_MS, 7_000), sample(HOUR_MS + 60_000, 6_000));

        assertThat(DiskForecast.latest(hour, 60_000)).containsExactlyElementsOf(hour.subList(1, 3));
    }
}
