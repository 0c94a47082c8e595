package io.millrace.feature.schedules.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicPartition;
import io.millrace.http.alert.LocalAlert;
import io.millrace.testkit.ManualClock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ScheduleMonitorTest {
    private final ManualClock clock = new ManualClock(1_000_000);

    @Test
    void raisesOneAlertForATopicOnceDeliveryIsLate() {
        List<PartitionStatus> statuses = List.of(due(0, true), due(1, true));
        assertThat(ScheduleMonitor.alerts(statuses, clock)).isEmpty();

        clock.advanceMs(30_000);

        assertThat(ScheduleMonitor.alerts(statuses, clock))
                .singleElement()
                .extracting(LocalAlert::message)
                .asString()
                .contains("later-0", "30 s overdue", "orders-0 has no leader");
        assertThat(ScheduleMonitor.alerts(List.of(due(0, false)), clock))
                .as("on a follower")
                .isEmpty();
    }

    @Test
    void raisesAnAlertWhileALeaderCannotLoadItsIndex() {
        PartitionStatus loading = new PartitionStatus(
                new TopicPartition("later", 0),
                true,
                true,
                clock.monotonicMs(),
                0,
                OptionalLong.empty(),
                Optional.of("Disk full."),
                Optional.empty());

        clock.advanceMs(30_000);

        assertThat(ScheduleMonitor.alerts(List.of(loading), clock))
                .singleElement()
                .extracting(LocalAlert::message)
                .asString()
                .contains("Disk full.");
    }

    private static PartitionStatus due(int partition, boolean isLeader) {
        return new PartitionStatus(
                new TopicPartition("later", partition),
                isLeader,
                false,
                0,
                1,
                OptionalLong.of(1_000_000),
                Optional.of("orders-0 has no leader."),
                Optional.empty());
    }
}
