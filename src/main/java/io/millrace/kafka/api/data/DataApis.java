package io.millrace.kafka.api.data;

import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.CLUSTER_ACTION;

import io.millrace.common.Clock;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.group.service.OffsetLookups;
import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.metadata.ClusterView;
import io.millrace.partition.service.FetchService;
import io.millrace.partition.service.OffsetService;
import io.millrace.partition.service.ProduceService;
import io.millrace.partition.service.ProducerStateService;
import io.millrace.partition.transaction.TransactionMarkers;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs for records and offsets. */
public final class DataApis {
    private DataApis() {}

    /** The services that the handlers call. */
    public record Services(
            ProduceService produce,
            FetchService fetch,
            OffsetService offsets,
            ProducerStateService producers,
            TransactionMarkers markers,
            OffsetLookups lookups) {}

    public static void addTo(
            ApiTable.Builder apis,
            Services services,
            ClusterView cluster,
            BrokerConfig config,
            HeapBudget heap,
            Clock clock,
            RandomGenerator random) {
        FetchSessionCache sessions = new FetchSessionCache(
                config.maxIncrementalFetchSessionCacheSlots(), heap.account(HeapUse.SESSIONS), clock, random);
        FetchHandler fetch =
                new FetchHandler(new AuthorizedFetch(services.fetch(), cluster), sessions, config.fetchMaxBytes());
        apis.add(
                        ApiKeys.PRODUCE,
                        3,
                        13,
                        RequiredPermission.none(),
                        new HintedProduceHandler(new ProduceHandler(services.produce(), cluster), cluster))
                .add(ApiKeys.FETCH, 4, 18, RequiredPermission.none(), new HintedFetchHandler(fetch, cluster))
                .add(
                        ApiKeys.LIST_OFFSETS,
                        1,
                        11,
                        RequiredPermission.none(),
                        new ListOffsetsHandler(services.offsets(), services.lookups()))
                .add(
                        ApiKeys.DELETE_RECORDS,
                        0,
                        2,
                        RequiredPermission.none(),
                        new DeleteRecordsHandler(services.offsets()))
                .add(
                        ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                        2,
                        4,
                        RequiredPermission.none(),
                        new OffsetForLeaderEpochHandler(services.offsets()))
                .add(
                        ApiKeys.WRITE_TXN_MARKERS,
                        1,
                        2,
                        RequiredPermission.onCluster(ALTER, CLUSTER_ACTION),
                        new WriteTxnMarkersHandler(services.markers()))
                .add(
                        ApiKeys.DESCRIBE_PRODUCERS,
                        0,
                        0,
                        RequiredPermission.none(),
                        new DescribeProducersHandler(services.producers()));
    }
}
