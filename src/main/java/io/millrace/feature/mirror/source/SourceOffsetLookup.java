package io.millrace.feature.mirror.source;

import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.partition.replica.FetchPoint;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.utils.Time;

/**
 * Requests a partition's log start offset and then its end offset from a source broker. Confined to the stream's
 * thread.
 */
final class SourceOffsetLookup {
    private static final int TIMEOUT_MS = 10_000;

    /** Receives the offsets. */
    interface Callback {
        void onOffsets(MirrorFetchState mirror, FetchPoint point, long start, long end);
    }

    private final NetworkClient network;
    private final SourceConnection connection;
    private final MirrorFetchState mirror;
    private final FetchPoint point;
    private final MirrorLink link;
    private final Time time;
    private final Callback callback;

    SourceOffsetLookup(
            NetworkClient network,
            SourceConnection connection,
            MirrorFetchState mirror,
            FetchPoint point,
            MirrorLink link,
            Time time,
            Callback callback) {
        this.network = network;
        this.connection = connection;
        this.mirror = mirror;
        this.point = point;
        this.link = link;
        this.time = time;
        this.callback = callback;
    }

    void send() {
        send(
                ListOffsetsRequest.EARLIEST_TIMESTAMP,
                start -> send(
                        ListOffsetsRequest.LATEST_TIMESTAMP, end -> callback.onOffsets(mirror, point, start, end)));
    }

    /** Sends the request on the partition's fetch connection as soon as that is idle. */
    private void send(long timestamp, LongConsumer found) {
        ListOffsetsRequestData.ListOffsetsPartition partition = new ListOffsetsRequestData.ListOffsetsPartition()
                .setPartitionIndex(mirror.partition().topicPartition().partition())
                .setTimestamp(timestamp);
        ListOffsetsRequestData.ListOffsetsTopic topic = new ListOffsetsRequestData.ListOffsetsTopic()
                .setName(mirror.topic())
                .setPartitions(List.of(partition));
        ListOffsetsRequest.Builder request = ListOffsetsRequest.Builder.forConsumer(
                        false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(List.of(topic));
        long nowMs = time.milliseconds();
        if (!network.isReady(connection.node(), nowMs)) {
            giveUp();
            return;
        }
        network.send(
                network.newClientRequest(
                        connection.node().idString(),
                        request,
                        nowMs,
                        true,
                        TIMEOUT_MS,
                        response -> onResponse(response, found)),
                nowMs);
    }

    private void onResponse(ClientResponse response, LongConsumer found) {
        if (response.hasResponse() && response.responseBody() instanceof ListOffsetsResponse offsets) {
            ListOffsetsResponseData.ListOffsetsPartitionResponse first =
                    offsets.topics().get(0).partitions().get(0);
            Errors error = Errors.forCode(first.errorCode());
            if (error == Errors.NONE) {
                found.accept(first.offset());
                return;
            }
            mirror.partition().markStalled(SourceErrors.message(error, link.address(), mirror.topic()));
        }
        giveUp();
    }

    /** Restarts the partition's fetch, which may lead to another lookup. */
    private void giveUp() {
        mirror.logEndRequested(false);
        mirror.backOffUntil(time.milliseconds() + 1_000);
    }
}
