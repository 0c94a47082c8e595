package io.millrace.server;

import io.millrace.cluster.rpc.PeerCalls;
import io.millrace.coordinator.group.service.RaisedAlerts;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.queues.dlq.DeadLetterMetrics;
import io.millrace.feature.queues.dlq.DeadLetterTopics;
import io.millrace.feature.queues.dlq.DeadLetterWriter;
import io.millrace.feature.queues.partition.AcknowledgementMetrics;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.service.ConfigService;
import io.millrace.metadata.service.TopicService;
import io.millrace.partition.service.ProduceService;

/** The components of a broker that write DLQ records and count share consumer acknowledgements. Immutable. */
record DeadLetterServices(
        DeadLetterTopics topics,
        DeadLetterWriter writer,
        DeadLetterMetrics metrics,
        RaisedAlerts alerts,
        AcknowledgementMetrics acknowledgements) {
    static DeadLetterServices open(
            BrokerContext node,
            ClusterView cluster,
            PeerCalls peers,
            TopicService topics,
            ConfigService configs,
            ProduceService produce,
            RaisedAlerts alerts) {
        RoutedAppends appends = RoutedAppends.forInternalWrites(produce, cluster, peers, node.nodeId());
        appends.serve().await();
        DeadLetterTopics places = new DeadLetterTopics(cluster, topics, configs);
        DeadLetterMetrics meters = new DeadLetterMetrics();
        return new DeadLetterServices(
                places,
                new DeadLetterWriter(places, appends::append, node.clock(), meters),
                meters,
                alerts,
                new AcknowledgementMetrics());
    }
}
