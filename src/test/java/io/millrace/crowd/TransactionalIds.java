package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.memory.HeapUse;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/** Producers that each initialize a transactional ID of their own and exit. */
final class TransactionalIds implements Crowd {
    private final long[] producerIds;
    private final int floor;
    private final Admissions admissions = new Admissions(HeapUse.TRANSACTIONS);

    TransactionalIds(int count, int floor) {
        this.producerIds = new long[count];
        this.floor = floor;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        CrowdClient.forEach(cluster, producerIds.length, admissions::isAtBound, (client, index) -> {
            InitProducerIdResponseData response = init(client, index);
            producerIds[index] = response.producerId();
            admissions.record(index, response.errorCode(), null);
        });
        return admissions.summary(floor, "transactional IDs");
    }

    /** An existing ID can be initialized again at the bound, and keeps its producer ID. */
    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        CrowdClient.forEach(cluster, producerIds.length, (client, index) -> {
            if (admissions.isAccepted(index)) {
                assertThat(init(client, index).producerId()).isEqualTo(producerIds[index]);
            }
        });
    }

    private static InitProducerIdResponseData init(CrowdClient client, int index) {
        String id = "payments-worker-" + index;
        var request = new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(60_000);
        return client.callCoordinator(
                CoordinatorType.TRANSACTION,
                id,
                4,
                request,
                InitProducerIdResponseData.class,
                InitProducerIdResponseData::errorCode);
    }
}
