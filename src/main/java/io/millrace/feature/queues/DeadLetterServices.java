package io.millrace.feature.queues;

import io.millrace.common.Clock;
import io.millrace.common.concurrent.TimedWait;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.queues.dlq.DeadLetterMetrics;
import io.millrace.feature.queues.dlq.DeadLetterTopics;
import io.millrace.feature.queues.dlq.DeadLetterWriter;
import io.millrace.feature.queues.dlq.SourceRecorder;
import io.millrace.feature.queues.partition.AcknowledgementMetrics;
import io.millrace.feature.queues.partition.DeliveryLimitAlerts;
import io.millrace.feature.queues.partition.LargeRecordPermit;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.metadata.topic.DlqSources;
import io.vertx.core.Vertx;

/** The components of a broker that write DLQ records and count share consumer acknowledgements. Immutable. */
record DeadLetterServices(
        DeadLetterTopics topics,
        DeadLetterWriter writer,
        LargeRecordPermit largeRecords,
        DeadLetterMetrics metrics,
        DeliveryLimitAlerts deliveryLimits,
        AcknowledgementMetrics acknowledgements) {
    static DeadLetterServices open(BrokerServices services, Vertx vertx, Clock clock) {
        RoutedAppends appends = RoutedAppends.forInternalWrites(
                services.data().produce(),
                services.cluster(),
                services.peers(),
                services.config().nodeId());
        TimedWait.await("the DLQ writer to start", appends.serve());
        DeadLetterTopics topics = new DeadLetterTopics(
                services.cluster(),
                services.topics(),
                services.configs(),
                new SourceRecorder(
                        vertx, clock, services.cluster(), services.metadata(), new DlqSources(services.config())));
        DeadLetterMetrics metrics = new DeadLetterMetrics(clock);
        return new DeadLetterServices(
                topics,
                new DeadLetterWriter(topics, appends::append, clock, metrics),
                new LargeRecordPermit(),
                metrics,
                new DeliveryLimitAlerts(clock, services.groupAlerts()),
                new AcknowledgementMetrics());
    }
}
