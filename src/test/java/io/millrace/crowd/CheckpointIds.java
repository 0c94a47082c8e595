package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.text.Amounts;
import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.WireClient;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/**
 * The transactional IDs of Flink's exactly-once sink, which creates one for each subtask and checkpoint. None may be rejected.
 * The requests are pipelined.
 */
final class CheckpointIds implements Crowd {
    private static final int SUBTASKS = 64;
    private static final int VERSION = 4;

    /** All threads together stay below the 10,000 commands that one shard queues. */
    private static final int PIPELINE = 500;

    /** The number of IDs that are checked after a restart, spread over all of them. */
    private static final int SAMPLES = 1_000;

    /** The cleaner leaves up to half of a log, and the record of an ID takes about 80 bytes. */
    private static final long MAX_BACKLOG_BYTES = 50;

    /** The HTTP API waits 5 seconds for a broker, in which a slow machine may not read more IDs. */
    private static final int MAX_IDS_FOR_HTTP = 100_000;

    private final long[] producerIds;
    private final short[] epochs;
    private final Map<String, String> settings;

    CheckpointIds(int count, Map<String, String> settings) {
        this.producerIds = new long[count];
        this.epochs = new short[count];
        this.settings = new HashMap<>(settings);
        this.settings.put("transaction.state.log.segment.bytes", "1048576"); // So that compaction runs meanwhile.
    }

    @Override
    public Map<String, String> settings() {
        return settings;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        long startNanos = System.nanoTime();
        CrowdClient.forEach(
                cluster,
                (producerIds.length + PIPELINE - 1) / PIPELINE,
                (client, batch) ->
                        initAll(client, batch * PIPELINE, Math.min(producerIds.length, (batch + 1) * PIPELINE)));
        Duration creation = Duration.ofNanos(System.nanoTime() - startNanos);
        checkListings(cluster);
        Duration listing = Duration.ofNanos(System.nanoTime() - startNanos).minus(creation);
        Await.until(
                "compaction has caught up",
                () -> metric(cluster, "millrace_compaction_backlog_bytes") <= MAX_BACKLOG_BYTES * producerIds.length);
        assertThat(metric(cluster, "millrace_compaction_failing_partitions")).isZero();
        return String.format(
                Locale.ROOT,
                "%,d transactional IDs accepted in %d s and listed in %d s; they take %s of %s of live heap; compaction backlog %s",
                producerIds.length,
                creation.toSeconds(),
                listing.toSeconds(),
                Amounts.bytes(metric(cluster, "millrace_heap_used_bytes{use=\"transactions\"}")),
                Amounts.bytes(metric(cluster, "millrace_heap_live_bytes")),
                Amounts.bytes(metric(cluster, "millrace_compaction_backlog_bytes")));
    }

    private void initAll(CrowdClient client, int from, int to) {
        Map<Integer, List<Integer>> byCoordinator = new HashMap<>();
        for (int index = from; index < to; index++) {
            byCoordinator
                    .computeIfAbsent(
                            client.coordinator(CoordinatorType.TRANSACTION, id(index)), id -> new ArrayList<>())
                    .add(index);
        }
        List<Integer> failed = new ArrayList<>();
        byCoordinator.forEach((nodeId, indexes) -> {
            WireClient wire = client.wire(nodeId);
            ByteArrayOutputStream requests = new ByteArrayOutputStream();
            indexes.forEach(index ->
                    requests.writeBytes(WireClient.frame(ApiKeys.INIT_PRODUCER_ID, VERSION, index, request(index))));
            wire.send(requests.toByteArray());
            for (int index : indexes) {
                var response = (InitProducerIdResponseData)
                        wire.receive(ApiKeys.INIT_PRODUCER_ID, VERSION).body();
                if (response.errorCode() == Errors.NONE.code()) {
                    record(index, response);
                } else {
                    failed.add(index);
                }
            }
        });
        for (int index : failed) {
            InitProducerIdResponseData response = init(client, request(index));
            assertThat(Errors.forCode(response.errorCode())).as(id(index)).isEqualTo(Errors.NONE);
            record(index, response);
        }
    }

    private void record(int index, InitProducerIdResponseData response) {
        producerIds[index] = response.producerId();
        epochs[index] = response.producerEpoch();
    }

    /** The samples still have their producer ID and epoch, and a new producer fences the old one. */
    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        int step = Math.max(1, producerIds.length / SAMPLES);
        CrowdClient.forEach(cluster, producerIds.length / step, (client, sample) -> {
            int index = sample * step;
            var described = client.callCoordinator(
                            CoordinatorType.TRANSACTION,
                            id(index),
                            0,
                            new DescribeTransactionsRequestData().setTransactionalIds(List.of(id(index))),
                            DescribeTransactionsResponseData.class,
                            response -> response.transactionStates().get(0).errorCode())
                    .transactionStates()
                    .get(0);
            InitProducerIdResponseData next = init(client, request(index));
            InitProducerIdResponseData zombie = init(
                    client, request(index).setProducerId(producerIds[index]).setProducerEpoch(epochs[index]));

            assertThat(described.producerId()).isEqualTo(producerIds[index]);
            assertThat(described.producerEpoch()).isEqualTo(epochs[index]);
            assertThat(next.producerId()).isEqualTo(producerIds[index]);
            assertThat(next.producerEpoch()).isEqualTo((short) (epochs[index] + 1));
            assertThat(Errors.forCode(zombie.errorCode())).isEqualTo(Errors.PRODUCER_FENCED);
        });
        checkListings(cluster);
    }

    /** A complete listing is too large. One by producer ID finds the oldest ID, and a page over HTTP counts all of them. */
    private void checkListings(CrowdCluster cluster) {
        List<String> found = new ArrayList<>();
        try (CrowdClient client = new CrowdClient(cluster)) {
            for (int nodeId = 1; nodeId <= cluster.size(); nodeId++) {
                assertThat(Errors.forCode(list(client, nodeId, List.of()).errorCode()))
                        .isEqualTo(Errors.POLICY_VIOLATION);
                list(client, nodeId, List.of(producerIds[0]))
                        .transactionStates()
                        .forEach(listed -> found.add(listed.transactionalId()));
            }
        }
        assertThat(found).containsExactly(id(0));
        if (producerIds.length <= MAX_IDS_FOR_HTTP) {
            HttpProbe http = new HttpProbe(cluster.node(1).http());
            Await.until("the HTTP API counts all IDs", () -> {
                HttpProbe.Answer page = http.get("/admin/transactions?search=flink-sink-&page_size=10");
                return page.status() == 200 && page.json().getLong("total") == producerIds.length;
            });
        }
    }

    private static ListTransactionsResponseData list(CrowdClient client, int nodeId, List<Long> producerIds) {
        var request = new ListTransactionsRequestData().setProducerIdFilters(producerIds);
        return CrowdClient.retrying(
                () -> client.call(nodeId, 0, request, ListTransactionsResponseData.class),
                ListTransactionsResponseData::errorCode);
    }

    private static long metric(CrowdCluster cluster, String series) {
        HttpProbe.Answer scrape = new HttpProbe(cluster.node(1).http()).get("/metrics");
        assertThat(scrape.status()).as(scrape.body()).isEqualTo(200);
        return scrape.body()
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .map(line -> (long) Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The metrics lack " + series));
    }

    private static InitProducerIdResponseData init(CrowdClient client, InitProducerIdRequestData request) {
        return client.callCoordinator(
                CoordinatorType.TRANSACTION,
                request.transactionalId(),
                VERSION,
                request,
                InitProducerIdResponseData.class,
                InitProducerIdResponseData::errorCode);
    }

    private static InitProducerIdRequestData request(int index) {
        return new InitProducerIdRequestData().setTransactionalId(id(index)).setTransactionTimeoutMs(60_000);
    }

    private static String id(int index) {
        return "flink-sink-orders-" + index % SUBTASKS + "-" + index / SUBTASKS;
    }
}
