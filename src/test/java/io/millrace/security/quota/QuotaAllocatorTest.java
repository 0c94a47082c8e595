package io.millrace.security.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class QuotaAllocatorTest {
    @Test
    void givesLittleToWhoNeedsLittleAndTheRestEquallyToTheHungry() {
        double[] demands = {1, 0.2, 1};

        assertThat(QuotaAllocator.fraction(demands, 1)).isEqualTo(0.2, within(1e-9));
        assertThat(QuotaAllocator.fraction(demands, 0)).isEqualTo(0.4, within(1e-9));
        assertThat(QuotaAllocator.fraction(demands, 2)).isEqualTo(0.4, within(1e-9));
    }

    @Test
    void leavesEverybodyAFirstPart() {
        assertThat(QuotaAllocator.fraction(new double[] {1, 0, 0, 0}, 3)).isEqualTo(0.025, within(1e-9));
        assertThat(QuotaAllocator.fraction(new double[] {1}, 0)).isEqualTo(1, within(1e-9));
    }

    @RepeatedTest(50)
    void partsOfAllAreTheWhole(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        double[] demands = random.doubles(1 + random.nextInt(9)).toArray();
        double sum = 0;
        for (int node = 0; node < demands.length; node++) {
            double part = QuotaAllocator.fraction(demands, node);
            assertThat(part).isGreaterThanOrEqualTo(0.1 / demands.length);
            sum += part;
        }
        assertThat(sum).isEqualTo(1, within(1e-9));
    }
}
