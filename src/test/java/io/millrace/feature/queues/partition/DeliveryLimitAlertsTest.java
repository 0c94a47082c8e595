package io.millrace.feature.queues.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.GroupOverrides;
import io.millrace.common.metrics.Exposition;
import io.millrace.coordinator.group.monitor.GroupAlert.Kind;
import io.millrace.coordinator.group.service.RaisedAlerts;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.dlq.DeadLetterMetrics;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeliveryLimitAlertsTest {
    private static final Map<String, String> WITH_DLQ = Map.of("errors.deadletterqueue.topic.name", "dlq.jobs");

    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(0);
    private final RaisedAlerts alerts = new RaisedAlerts(vertx, clock);
    private final DeliveryLimitAlerts limits = new DeliveryLimitAlerts(clock, alerts);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void dropsTheSeriesOfAnIdleGroup() {
        fail(Map.of());

        assertThat(seriesAfter(DeadLetterMetrics.IDLE_MS)).isOne();
        assertThat(seriesAfter(1)).isZero();
    }

    @Test
    void endsOnlyWhenTheRecordsHaveReachedTheDlqAndLeftIt() {
        fail(WITH_DLQ);
        assertThat(firesAfterCheck(true)).isTrue();
        clock.advanceMs(DeliveryLimitAlerts.DLQ_WRITE_MS);
        alerts.raise(Kind.DEAD_LETTERS, "workers", "The DLQ is offline.");
        assertThat(firesAfterCheck(true)).isTrue();
        alerts.clear(Kind.DEAD_LETTERS, "workers");
        assertThat(firesAfterCheck(false)).isTrue();

        assertThat(firesAfterCheck(true)).isFalse();
    }

    @Test
    void anEmptyDlqDoesNotEndTheAlertOfDroppedRecords() {
        fail(Map.of());
        fail(WITH_DLQ);
        clock.advanceMs(DeliveryLimitAlerts.DLQ_WRITE_MS);

        assertThat(firesAfterCheck(true)).isTrue();
    }

    private void fail(Map<String, String> groupConfigs) {
        limits.count(
                new ShareKey("workers", new TopicId(1, 1), 0),
                GroupOverrides.of(BrokerConfig.defaults(), groupConfigs).share(),
                new TopicPartition("jobs", 0),
                0,
                0,
                false);
    }

    private boolean firesAfterCheck(boolean isDlqResolved) {
        limits.clearResolved(_ -> Future.succeededFuture(isDlqResolved));
        return alerts.isActive(Kind.DELIVERY_LIMIT, "workers");
    }

    private int seriesAfter(long idleMs) {
        clock.advanceMs(idleMs);
        limits.clearOld();
        Exposition out = new Exposition();
        limits.addTo(out);
        return out.families().get(0).samples().size();
    }
}
