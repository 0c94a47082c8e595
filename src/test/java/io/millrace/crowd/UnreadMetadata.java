package io.millrace.crowd;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.WireClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Clients that each request the metadata of all topics several times and read nothing, beside one that reads. */
final class UnreadMetadata implements Crowd {
    private static final String TOPIC = "unread-metadata";
    private static final int VERSION = 12;
    private static final int PIPELINED = 10;

    private final int clients;
    private final int partitions;

    UnreadMetadata(int clients, int partitions) {
        this.clients = clients;
        this.partitions = partitions;
    }

    @Override
    public String run(CrowdCluster cluster) throws Exception {
        cluster.createTopic(TOPIC, partitions, Map.of());
        MetadataRequestData allTopics = new MetadataRequestData().setTopics(null);
        try (CrowdSockets sockets = new CrowdSockets(cluster, 1)) {
            List<WireClient> unread = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                unread.add(sockets.kafka(i % 2 == 1));
                for (int request = 0; request < PIPELINED; request++) {
                    unread.get(i).send(ApiKeys.METADATA, VERSION, request, allTopics);
                }
            }

            var response = (MetadataResponseData) sockets.kafka(false).ask(ApiKeys.METADATA, VERSION, allTopics);

            assertThat(response.topics().find(TOPIC).partitions()).hasSize(partitions);
            return String.format(
                    Locale.ROOT,
                    "%,d clients did not read the metadata of %,d partitions; their responses held %,d bytes",
                    clients,
                    partitions,
                    sockets.metric("millrace_response_bytes"));
        }
    }

    @Override
    public void verify(CrowdCluster cluster) {
        assertThat(cluster.describe(TOPIC).partitions()).hasSize(partitions);
    }
}
