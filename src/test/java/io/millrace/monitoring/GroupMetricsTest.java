package io.millrace.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.Exposition.Family;
import io.millrace.common.metrics.Exposition.Sample;
import io.millrace.coordinator.group.command.RebalanceHistory;
import io.millrace.coordinator.group.command.ViewGroups.GroupView;
import io.millrace.coordinator.group.command.ViewGroups.PartitionView;
import io.millrace.coordinator.group.event.CommittedOffset;
import io.millrace.coordinator.group.monitor.GroupAlert;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.monitor.GroupLag;
import io.millrace.coordinator.group.monitor.GroupSummary;
import io.millrace.coordinator.group.monitor.LagSeries;
import io.millrace.coordinator.group.monitor.LogView;
import io.millrace.coordinator.group.service.GroupDiagnostics;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class GroupMetricsTest {
    @Test
    void countsAlertsByKindAndHasThoseThatDoNotStand() {
        GroupMetrics figures = new GroupMetrics(
                new Insight(Map.of(), List.of(alert(Kind.LAG, "a"), alert(Kind.LAG, "b"), alert(Kind.DATA_LOSS, "a"))),
                () -> UnavailablePartitions.NONE,
                10,
                10);
        Exposition out = new Exposition();

        figures.addTo(out);

        Family alerts = out.families().stream()
                .filter(family -> family.name().equals("millrace_group_alerts"))
                .findFirst()
                .orElseThrow();
        assertThat(alerts.samples())
                .containsExactly(
                        new Sample(2, List.of("kind", "lag")),
                        new Sample(0, List.of("kind", "unassigned_partitions")),
                        new Sample(1, List.of("kind", "data-loss")),
                        new Sample(0, List.of("kind", "group_stalled")),
                        new Sample(0, List.of("kind", "rebalances")),
                        new Sample(0, List.of("kind", "poison")),
                        new Sample(0, List.of("kind", "dead-letters")),
                        new Sample(0, List.of("kind", "dead-letter-flood")),
                        new Sample(0, List.of("kind", "delivery-limit")),
                        new Sample(0, List.of("kind", "group_falling_behind")));
    }

    @Test
    void exportsNoLagForAPartitionWhoseLeaderDidNotRespond() {
        PartitionView known = committed(new TopicPartition("orders", 0));
        PartitionView unknown = committed(new TopicPartition("payments", 0));
        GroupView view = new GroupView("app", "Empty", "Classic", "", List.of(), List.of(known, unknown), 0, List.of());
        GroupLag lag = GroupLag.of(view, Map.of(known, new LogView(0, 5, 5, Optional.empty())), 0);
        Exposition out = new Exposition();

        new GroupMetrics(
                        new Insight(Map.of("app", GroupSummary.of(lag)), List.of()),
                        () -> UnavailablePartitions.NONE,
                        10,
                        10)
                .addTo(out);

        assertThat(out.families().stream()
                        .filter(family -> family.name().startsWith("kafka_consumergroup_lag"))
                        .flatMap(family -> family.samples().stream()))
                .hasSize(3)
                .allMatch(sample -> sample.labels().contains("orders"));
    }

    private static PartitionView committed(TopicPartition partition) {
        var offset = new CommittedOffset(TopicId.ZERO, 5, -1, "", 0, Optional.empty());
        return new PartitionView(TopicId.ZERO, partition, Optional.of(offset), Optional.empty());
    }

    private static GroupAlert alert(Kind kind, String groupId) {
        return new GroupAlert(kind, groupId, "it is so", 0);
    }

    private record Insight(Map<String, GroupSummary> summaries, List<GroupAlert> alerts) implements GroupDiagnostics {
        @Override
        public Map<String, Long> longCommitIntervalsMs() {
            throw new UnsupportedOperationException("not asked here");
        }

        @Override
        public void inherit(List<GroupAlert> firing, Map<String, Long> commitIntervalsMs) {
            throw new UnsupportedOperationException("not asked here");
        }

        @Override
        public List<GroupAlert> undecidedAlerts() {
            return List.of();
        }

        @Override
        public Future<Outcome<GroupLag>> lag(String groupId) {
            throw new UnsupportedOperationException("not asked here");
        }

        @Override
        public Future<LagSeries> lagHistory(String groupId, int mostPartitions, Predicate<String> topics) {
            throw new UnsupportedOperationException("not asked here");
        }

        @Override
        public Future<Outcome<RebalanceHistory.Reply>> rebalanceHistory(String groupId) {
            throw new UnsupportedOperationException("not asked here");
        }
    }
}
