package io.millrace.feature.search;

import io.millrace.common.Extensions;
import io.millrace.coordinator.InternalTopicCodec;
import io.millrace.feature.BrokerContext;
import io.millrace.feature.BrokerFeature;
import io.millrace.feature.FeatureContext;
import io.millrace.feature.HttpContext;
import io.millrace.feature.search.output.InternalRecordDecoder;
import io.millrace.feature.search.query.CopyAttempts;
import io.millrace.feature.search.query.RecordLookup;
import io.millrace.feature.search.query.ScanWorkers;
import io.millrace.feature.search.query.SearchResource;
import io.millrace.http.RouteTable;
import io.millrace.http.cluster.SequentialReads;
import io.millrace.http.decoding.PayloadCodec;
import io.millrace.metadata.ClusterView;
import java.security.SecureRandom;

/** Wires the search routes of a broker. Used only during broker startup. */
final class SearchWiring implements BrokerFeature {
    private final BrokerContext broker;
    private final Extensions extensions;

    SearchWiring(FeatureContext context) {
        this.broker = context.broker();
        this.extensions = context.extensions();
    }

    @Override
    public void addRoutes(RouteTable.Builder routes, HttpContext http) {
        ClusterView cluster = http.services().cluster();
        InternalRecordDecoder internalRecords = new InternalRecordDecoder(extensions.all(InternalTopicCodec.class));
        PayloadCodec codec = extensions.find(PayloadCodec.class).orElse(PayloadCodec.plain());
        new SearchResource(
                        broker.vertx(),
                        ScanWorkers.create(broker.vertx(), http.scanWorkers(), http.budget()),
                        broker.clock(),
                        cluster,
                        internalRecords,
                        http.reads(),
                        http.offsets(),
                        http.checkpoints(),
                        new CopyAttempts(http, new SecureRandom()),
                        codec,
                        http.memory(),
                        broker.config().http().maxSearches())
                .addTo(routes);
        new RecordLookup(
                        cluster,
                        internalRecords,
                        new SequentialReads(http.reads(), http.offsets()),
                        codec,
                        http.scanWorkers(),
                        broker.clock())
                .addTo(routes);
    }
}
