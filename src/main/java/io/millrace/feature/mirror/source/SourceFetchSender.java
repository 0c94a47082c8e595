package io.millrace.feature.mirror.source;

import io.millrace.partition.replica.FetchPoint;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/** Sends consumer fetch requests to the brokers of a source cluster. Confined to the stream's thread. */
final class SourceFetchSender {
    static final int TIMEOUT_MS = 30_000;

    private static final int MAX_WAIT_MS = 500;
    /** The first Fetch version that reports diverging epochs. Older versions cannot carry the last fetched epoch. */
    private static final short VERSION_WITH_LAST_EPOCH = 12;

    private final ApiVersions versions;
    private final SourceLeaders leaders;

    /** The fetch position requested for one partition. Immutable. */
    record PartitionFetch(MirrorFetchState mirror, FetchPoint point) {}

    /** Receives the result of a fetch. */
    interface Callback {
        /** Handles the result. {@code found} is empty if there is no response. */
        void onResponse(ClientResponse response, Map<PartitionFetch, FetchResponseData.PartitionData> found);
    }

    SourceFetchSender(ApiVersions versions, SourceLeaders leaders) {
        this.versions = versions;
        this.leaders = leaders;
    }

    /** Sends a fetch on a connection that is ready and idle. */
    void send(
            NetworkClient network,
            SourceConnection lane,
            List<PartitionFetch> wanted,
            int maxBytes,
            long nowMs,
            Callback answer) {
        NodeApiVersions known = versions.get(lane.node().idString());
        boolean saysWhereLogsPart =
                known != null && known.latestUsableVersion(ApiKeys.FETCH) >= VERSION_WITH_LAST_EPOCH;
        Map<TopicPartition, FetchRequest.PartitionData> partitions = new LinkedHashMap<>();
        Map<TopicPartition, PartitionFetch> asked = new HashMap<>();
        Map<Uuid, String> names = new HashMap<>();
        for (PartitionFetch one : wanted) {
            MirrorFetchState mirror = one.mirror();
            FetchPoint point = one.point();
            TopicPartition partition = new TopicPartition(
                    mirror.topic(), mirror.partition().topicPartition().partition());
            Uuid id = new Uuid(
                    mirror.partition().topicId().mostSignificantBits(),
                    mirror.partition().topicId().leastSignificantBits());
            names.put(id, mirror.topic());
            asked.put(partition, one);
            partitions.put(
                    partition,
                    new FetchRequest.PartitionData(
                            id,
                            point.fetchOffset(),
                            FetchRequest.INVALID_LOG_START_OFFSET,
                            maxBytes,
                            mirror.sourceEpoch() < 0 ? Optional.empty() : Optional.of(mirror.sourceEpoch()),
                            point.lastFetchedEpoch() < 0 || !saysWhereLogsPart
                                    ? Optional.empty()
                                    : Optional.of(point.lastFetchedEpoch())));
        }
        short newest = leaders.hasIds() ? ApiKeys.FETCH.latestVersion() : VERSION_WITH_LAST_EPOCH;
        FetchRequest.Builder request = FetchRequest.Builder.forConsumer(newest, MAX_WAIT_MS, 1, partitions)
                .setMaxBytes(maxBytes);
        lane.onRequest(maxBytes);
        network.send(
                network.newClientRequest(
                        lane.node().idString(),
                        request,
                        nowMs,
                        true,
                        TIMEOUT_MS,
                        response -> answer.onResponse(response, found(response, asked, names))),
                nowMs);
    }

    private static Map<PartitionFetch, FetchResponseData.PartitionData> found(
            ClientResponse response, Map<TopicPartition, PartitionFetch> asked, Map<Uuid, String> names) {
        Map<PartitionFetch, FetchResponseData.PartitionData> found = new LinkedHashMap<>();
        if (response.hasResponse()) {
            ((FetchResponse) response.responseBody())
                    .responseData(names, response.requestHeader().apiVersion())
                    .forEach((partition, data) -> {
                        PartitionFetch question = asked.get(partition);
                        if (question != null) {
                            found.put(question, data);
                        }
                    });
        }
        return found;
    }
}
