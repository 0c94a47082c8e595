package io.millrace.kafka.net.tracking;

import io.millrace.common.Clock;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.monitoring.clients.ClientActivity;
import io.millrace.monitoring.clients.ClientKey;
import io.millrace.monitoring.clients.ClientTable;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.jspecify.annotations.Nullable;

/** Attributes the requests of one connection to its client. Confined to the connection's event loop. */
public final class ConnectionTracker {
    private final @Nullable ClientTable table;
    private final Clock clock;
    private @Nullable ClientKey key;

    /** Null while the table is full. */
    private @Nullable ClientActivity client;

    /** Tracks nothing if the table is null. */
    public ConnectionTracker(@Nullable ClientTable table, Clock clock) {
        this.table = table;
        this.clock = clock;
    }

    /** Returns the name of a topic that a request identified by name or by ID. */
    public static Optional<String> topicName(Object topic, ClusterImage image) {
        return topic instanceof Uuid id
                ? Optional.of(TopicIds.storageId(image, id))
                        .flatMap(stored ->
                                image.topic(stored).or(() -> image.deletions().findRestorable(stored)))
                        .map(TopicRegistration::name)
                : Optional.of((String) topic);
    }

    /** Counts a request, and returns its client if it is tracked. Requests that can precede authentication are not. */
    public @Nullable ClientActivity onRequest(RequestContext request, ApiKeys api) {
        if (table == null
                || api == ApiKeys.API_VERSIONS
                || api == ApiKeys.SASL_HANDSHAKE
                || api == ApiKeys.SASL_AUTHENTICATE) {
            return null;
        }
        String id = request.clientId();
        int idChars = Math.min(id.length(), ClientKey.MAX_NAME_CHARS);
        // A proxy can send the requests of several clients. The principal of a connection never changes.
        if (key == null || key.clientId().length() != idChars || !id.startsWith(key.clientId())) {
            close();
            key = new ClientKey(
                    id.substring(0, idChars),
                    request.principal(),
                    request.clientHost(),
                    request.listener(),
                    request.software().name(),
                    request.software().version());
        }
        if (client == null) {
            client = table.connect(key);
        }
        if (client != null) {
            key = client.key(); // Shared by the client's connections.
            client.onRequest(clock.nowMs());
        }
        return client;
    }

    /** Records the fetched bytes or the group of a completed request. The produce handler reports its own bytes. */
    public static void onResponse(ClientActivity client, ApiMessage request, ApiMessage response) {
        if (response instanceof FetchResponseData fetch) {
            for (int i = 0; i < fetch.responses().size(); i++) {
                FetchableTopicResponse topic = fetch.responses().get(i);
                long bytes = 0;
                for (int j = 0; j < topic.partitions().size(); j++) {
                    bytes += sizeOf(topic.partitions().get(j).records());
                }
                client.onFetch(Uuid.ZERO_UUID.equals(topic.topicId()) ? topic.topic() : topic.topicId(), bytes);
            }
        } else if (response instanceof ShareFetchResponseData fetch) {
            fetch.responses()
                    .forEach(topic -> topic.partitions()
                            .forEach(partition -> client.onFetch(topic.topicId(), sizeOf(partition.records()))));
        } else if (request instanceof JoinGroupRequestData join) {
            client.onGroup(join.groupId());
        } else if (request instanceof HeartbeatRequestData heartbeat) {
            client.onGroup(heartbeat.groupId());
        } else if (request instanceof OffsetCommitRequestData commit) {
            client.onGroup(commit.groupId());
        } else if (request instanceof ConsumerGroupHeartbeatRequestData heartbeat) {
            client.onGroup(heartbeat.groupId());
        } else if (request instanceof ShareGroupHeartbeatRequestData heartbeat) {
            client.onGroup(heartbeat.groupId());
        } else if (request instanceof StreamsGroupHeartbeatRequestData heartbeat) {
            client.onGroup(heartbeat.groupId());
        }
    }

    private static int sizeOf(@Nullable BaseRecords records) {
        return records == null ? 0 : records.sizeInBytes();
    }

    public void close() {
        if (table != null && client != null) {
            table.disconnect(client);
            client = null;
        }
    }
}
