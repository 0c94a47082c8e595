package io.millrace.fault.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

class GrowthTest {
    private static boolean goesOn(IntToDoubleFunction sample) {
        Growth growth = new Growth("memory", 5);
        for (int at = 0; at < 120; at++) {
            growth.add(sample.applyAsDouble(at));
        }
        return growth.goesOn();
    }

    @Test
    void findsALeakBelowASawtooth() {
        assertThat(goesOn(at -> 100 + at * 0.2 + 30 * (at % 10))).isTrue();
    }

    /** Over the whole run, the leak adds a third of the noise and a fifth of the sawtooth. */
    @Test
    void findsASlowLeakBelowNoiseAfterAWarmUp() {
        Random random = new Random(1);

        assertThat(goesOn(at -> Math.min(at, 30) * 10
                        + at * 0.1
                        + 15 * (at % 5)
                        + (at % 5 == 0 ? 1 : 36) * random.nextDouble()))
                .isTrue();
    }

    @Test
    void takesNoiseAndASingleStepForNoLeak() {
        Random random = new Random(1);

        assertThat(goesOn(at -> 100 + 36 * random.nextDouble())).isFalse();
        assertThat(goesOn(at -> at < 70 ? 100 : 200)).isFalse();
    }

    @Test
    void takesNoSawtoothForALeak() {
        assertThat(goesOn(at -> 100 + 30 * (at % 10))).isFalse();
    }

    @Test
    void allowsWhatGrowsInTheBeginningOnly() {
        assertThat(goesOn(at -> Math.min(at, 30) * 10)).isFalse();
    }

    @Test
    void saysNothingOfAFewSamples() {
        Growth growth = new Growth("memory", 5);
        growth.add(1);
        growth.add(100);

        assertThat(growth.goesOn()).isFalse();
    }
}
