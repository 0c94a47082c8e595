package io.millrace.crowd;

import io.millrace.common.memory.HeapUse;
import io.millrace.testkit.Clients;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Quotas for many client IDs, set a hundred to a request. */
final class ManyQuotas implements Crowd {
    private static final int PER_REQUEST = 100;

    private final int quotas;
    private final int floor;
    private final Admissions admissions = new Admissions(HeapUse.METADATA);

    ManyQuotas(int quotas, int floor) {
        this.quotas = quotas;
        this.floor = floor;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        CrowdClient.forEach(cluster, quotas / PER_REQUEST, admissions::isAtBound, (client, batch) -> {
            var request = new AlterClientQuotasRequestData();
            IntStream.range(0, PER_REQUEST).forEach(index -> request.entries().add(entry(batch * PER_REQUEST + index)));
            var results = client.call(batch % cluster.size() + 1, 1, request, AlterClientQuotasResponseData.class)
                    .entries();
            for (int index = 0; index < PER_REQUEST; index++) {
                admissions.record(
                        batch * PER_REQUEST + index,
                        results.get(index).errorCode(),
                        results.get(index).errorMessage());
            }
        });
        return admissions.summary(floor, "quotas");
    }

    private static AlterClientQuotasRequestData.EntryData entry(int index) {
        return new AlterClientQuotasRequestData.EntryData()
                .setEntity(List.of(new AlterClientQuotasRequestData.EntityData()
                        .setEntityType(ClientQuotaEntity.CLIENT_ID)
                        .setEntityName(clientId(index))))
                .setOps(List.of(new AlterClientQuotasRequestData.OpData()
                        .setKey("producer_byte_rate")
                        .setValue(1_000_000)));
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            var found = admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().keySet().stream()
                    .flatMap(entity -> entity.entries().values().stream());
            admissions.assertAccepted(found, ManyQuotas::clientId);
        }
    }

    private static String clientId(int index) {
        return "device-" + index;
    }
}
