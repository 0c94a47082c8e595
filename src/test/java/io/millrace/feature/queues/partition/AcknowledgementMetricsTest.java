package io.millrace.feature.queues.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.Exposition.Sample;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.Acknowledgement.AcknowledgeType;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcknowledgementMetricsTest {
    private final AcknowledgementMetrics meters = new AcknowledgementMetrics();

    @Test
    void countsRecordsByWhatWasSaidAndNoGaps() {
        meters.count(new Acknowledgement(0, 9, AcknowledgeType.ACCEPT));
        meters.count(new Acknowledgement(10, 10, AcknowledgeType.GAP));
        meters.count(new Acknowledgement(11, 12, AcknowledgeType.RENEW));
        Exposition out = new Exposition();

        meters.addTo(out);

        assertThat(out.families().get(0).samples())
                .containsExactlyInAnyOrder(
                        new Sample(10, List.of("ackType", "Accept")),
                        new Sample(0, List.of("ackType", "Release")),
                        new Sample(0, List.of("ackType", "Reject")),
                        new Sample(2, List.of("ackType", "Renew")));
    }
}
