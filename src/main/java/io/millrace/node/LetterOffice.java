package io.millrace.node;

import io.millrace.cluster.ClusterView;
import io.millrace.deadletter.DeadLetterTopics;
import io.millrace.deadletter.DeadLetters;
import io.millrace.deadletter.LetterMeters;
import io.millrace.http.cluster.RoutedAppends;
import io.millrace.peer.PeerCalls;
import io.millrace.service.data.ProduceService;
import io.millrace.service.group.RaisedAlerts;
import io.millrace.service.metadata.ConfigService;
import io.millrace.service.metadata.TopicService;
import io.millrace.share.AcknowledgementMeters;

/** The components of a broker that write DLQ records and count share consumer acknowledgements. Immutable. */
record LetterOffice(
        DeadLetterTopics topics,
        DeadLetters letters,
        LetterMeters meters,
        RaisedAlerts alerts,
        AcknowledgementMeters acknowledgements) {
    static LetterOffice open(
            NodeBasis node,
            ClusterView cluster,
            PeerCalls peers,
            TopicService topics,
            ConfigService configs,
            ProduceService produce) {
        RoutedAppends appends = RoutedAppends.ofNodes(produce, cluster, peers, node.nodeId());
        appends.serve().await();
        DeadLetterTopics places = new DeadLetterTopics(cluster, topics, configs);
        LetterMeters meters = new LetterMeters();
        return new LetterOffice(
                places,
                new DeadLetters(places, appends::append, node.clock(), meters),
                meters,
                new RaisedAlerts(node.vertx(), node.clock()),
                new AcknowledgementMeters());
    }
}
