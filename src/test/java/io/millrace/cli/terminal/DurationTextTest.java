package io.millrace.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.TypeConversionException;

class DurationTextTest {
    @Test
    void readsWhatPeopleAndStandardsWrite() {
        assertThat(DurationText.parse("30s")).isEqualTo(Duration.ofSeconds(30));
        assertThat(DurationText.parse("1h30m")).isEqualTo(Duration.ofMinutes(90));
        assertThat(DurationText.parse("7d")).isEqualTo(Duration.ofDays(7));
        assertThat(DurationText.parse("PT1H30M")).isEqualTo(Duration.ofMinutes(90));
        assertThatThrownBy(() -> DurationText.parse("soon"))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("30m");
    }

    @ParameterizedTest
    @CsvSource({"1h30m, 5400", "15min, 900", "1w, 604800", "1d 12h, 129600", "6M, 360"})
    void acceptsTheUnitsOfConfigs(String text, int seconds) {
        assertThat(DurationText.parse(text)).hasSeconds(seconds);
        assertThat(new DurationText.Seconds().convert(text)).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource({"0.5, 0.5", "500ms, 0.5", "1d, 86400"})
    void acceptsFractionsOfASecond(String text, double seconds) {
        assertThat(new DurationText.FractionalSeconds().convert(text)).isEqualTo(seconds);
    }
}
