package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Clients;
import io.millrace.testkit.WireClient;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** Fetch requests with a new client ID each, under a default quota, so that the broker meters every one of them. */
final class ManyClientIds implements Crowd {
    private static final String TOPIC = "client-ids";
    private static final int VERSION = 12;
    private static final String QUOTA = "consumer_byte_rate";

    private final int clientIds;

    ManyClientIds(int clientIds) {
        this.clientIds = clientIds;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, 1, Map.of());
        RecordWriter.fill(cluster, TOPIC, 1, 1, 100);
        int leader = cluster.partitionsByLeader(TOPIC).keySet().iterator().next();
        FetchRequestData fetch = SlowConsumers.fetch(TOPIC, List.of(0));
        setDefaultQuota(cluster, 1e9);
        CrowdClient.forEach(cluster, clientIds, (client, index) -> {
            var response = (FetchResponseData) client.wire(leader)
                    .send(WireClient.frame(ApiKeys.FETCH, VERSION, index, "sensor-" + index, fetch))
                    .receive(ApiKeys.FETCH, VERSION)
                    .body();
            assertThat(response.responses().get(0).partitions().get(0).records().sizeInBytes())
                    .isPositive();
        });
        setDefaultQuota(cluster, null);
        return String.format(Locale.ROOT, "%,d client IDs fetched under a default quota", clientIds);
    }

    private static void setDefaultQuota(CrowdCluster cluster, @Nullable Double bytesPerSecond) throws Exception {
        var everyClient = new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));
        var change =
                new ClientQuotaAlteration(everyClient, List.of(new ClientQuotaAlteration.Op(QUOTA, bytesPerSecond)));
        try (Admin admin = Clients.admin(cluster.bootstrap())) {
            admin.alterClientQuotas(List.of(change)).all().get();
        }
    }

    @Override
    public void verify(CrowdCluster cluster) throws Exception {
        assertThat(cluster.recordCount(TOPIC)).isOne();
    }
}
