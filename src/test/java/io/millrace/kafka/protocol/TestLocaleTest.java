package io.millrace.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;

/** Checks that {@link io.millrace.testkit.LocaleExtension} has an effect. */
class TestLocaleTest {
    @Test
    void digitsLetterCaseAndTimeZoneAreUnusual() {
        assertThat(String.format(Locale.getDefault(), "%d", 7)).isEqualTo("۷");
        assertThat("I".toLowerCase(Locale.getDefault())).isEqualTo("ı");
        assertThat(TimeZone.getDefault().getRawOffset() % 3_600_000).isNotZero();
    }
}
