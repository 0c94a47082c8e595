package io.millrace.metadata.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameFilterTest {
    @ParameterizedTest
    @CsvSource({
        "*, orders, true",
        "orders, orders, true",
        "orders, orders2, false",
        "orders*, orders.eu, true",
        "*.eu, orders.eu, true",
        "*.eu, orders.eu.old, false",
        "o*s, os, true",
        "o*s, o, false",
        "ab*ba, aba, false",
        "a*b*c, a1b2b3c, true",
        "a*b*c, a1c, false",
        "*x*, x, true",
        "**, anything, true",
    })
    void takesNamesThatAPatternFits(String pattern, String name, boolean taken) {
        assertThat(new NameFilter(List.of(pattern), List.of()).matches(name)).isEqualTo(taken);
    }

    @Test
    void leavesOutWhatIsUnwanted() {
        NameFilter filter = new NameFilter(List.of("orders*"), List.of("*.old"));

        assertThat(filter.matches("orders.new")).isTrue();
        assertThat(filter.matches("orders.old")).isFalse();
    }
}
