package io.millrace.node;

import io.millrace.cluster.ClusterView;
import io.millrace.deadletter.DeadLetterMetrics;
import io.millrace.deadletter.DeadLetterTopics;
import io.millrace.deadletter.DeadLetterWriter;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.peer.PeerCalls;
import io.millrace.service.data.ProduceService;
import io.millrace.service.group.RaisedAlerts;
import io.millrace.service.metadata.ConfigService;
import io.millrace.service.metadata.TopicService;
import io.millrace.share.AcknowledgementMetrics;

/** The components of a broker that write DLQ records and count share consumer acknowledgements. Immutable. */
record DeadLetterServices(
        DeadLetterTopics topics,
        DeadLetterWriter letters,
        DeadLetterMetrics meters,
        RaisedAlerts alerts,
        AcknowledgementMetrics acknowledgements) {
    static DeadLetterServices open(
            BrokerContext node,
            ClusterView cluster,
            PeerCalls peers,
            TopicService topics,
            ConfigService configs,
            ProduceService produce) {
        RoutedAppends appends = RoutedAppends.ofNodes(produce, cluster, peers, node.nodeId());
        appends.serve().await();
        DeadLetterTopics places = new DeadLetterTopics(cluster, topics, configs);
        DeadLetterMetrics meters = new DeadLetterMetrics();
        return new DeadLetterServices(
                places,
                new DeadLetterWriter(places, appends::append, node.clock(), meters),
                meters,
                new RaisedAlerts(node.vertx(), node.clock()),
                new AcknowledgementMetrics());
    }
}
