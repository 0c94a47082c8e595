package io.millrace.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WrappingEpochTest {
    /** No epoch wraps around to -1, 0 or 1, so those are always the oldest. */
    @ParameterizedTest
    @CsvSource({"2,3", "2147483647,2", "2147483000,500", "2,1073741824", "-1,2147483647", "0,2147483647", "1,2147483647"
    })
    void ordersEpochs(int older, int newer) {
        assertThat(WrappingEpoch.isAfter(newer, older)).isTrue();
        assertThat(WrappingEpoch.isAfter(older, newer)).isFalse();
        assertThat(WrappingEpoch.isAfter(newer, newer)).isFalse();
    }
}
