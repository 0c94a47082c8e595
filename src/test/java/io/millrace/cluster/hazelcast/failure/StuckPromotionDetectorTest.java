package io.millrace.cluster.hazelcast.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class StuckPromotionDetectorTest {
    private final AtomicBoolean underWay = new AtomicBoolean();
    private final List<String> told = new ArrayList<>();
    private final StuckPromotionDetector watch = new StuckPromotionDetector(underWay::get, told::add);

    @Test
    void tellsOnceOfATakeoverThatDoesNotEnd() {
        underWay.set(true);
        look(StuckPromotionDetector.STUCK_AFTER_CHECKS - 1);
        assertThat(told).isEmpty();

        look(10);

        assertThat(told).hasSize(1);
    }

    @Test
    void takesOneAfterTheOtherForNoStandstill() {
        for (int takeover = 0; takeover < 10; takeover++) {
            underWay.set(true);
            look(StuckPromotionDetector.STUCK_AFTER_CHECKS - 1);
            underWay.set(false);
            look(1);
        }

        assertThat(told).isEmpty();
    }

    private void look(int times) {
        for (int i = 0; i < times; i++) {
            watch.check();
        }
    }
}
