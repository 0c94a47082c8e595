package io.millrace.feature.mirror.source;

import io.millrace.feature.mirror.source.SourceFetchSender.PartitionFetch;
import io.millrace.partition.replica.FetchPoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;

/**
 * Fetches a lagging partition from a distant source over several connections in parallel. A single connection is
 * limited by its socket buffers and must also wait for each response. Any error ends parallel fetching, and the regular
 * fetch path then detects and reports it. Confined to the stream's thread.
 */
final class ParallelFetcher {
    private static final long MIN_ROUND_TRIP_MS = 10;
    private static final int RANGE_BYTES = 4 << 20;
    private static final int MIN_BYTES = 1 << 20;

    private final SourceFetchSender sender;
    private final SourceResponseHandler responseHandler;
    private final SourceLeaders leaders;
    private final LongSupplier leftBytes;
    private final Time time;

    /**
     * Creates an idle fetcher.
     *
     * @param leftBytes supplies the remaining fetch budget
     */
    ParallelFetcher(
            SourceFetchSender sender,
            SourceResponseHandler responseHandler,
            SourceLeaders leaders,
            LongSupplier leftBytes,
            Time time) {
        this.sender = sender;
        this.responseHandler = responseHandler;
        this.leaders = leaders;
        this.leftBytes = leftBytes;
        this.time = time;
    }

    /** Requests as much of a partition as the budget allows. Returns false if the regular fetch path must be used. */
    boolean fetch(NetworkClient network, List<SourceConnection> lanes, MirrorFetchState mirror, long nowMs) {
        FetchPoint next = mirror.next();
        ParallelFetchRanges parallelFetchRanges = mirror.ranges();
        if (next == null || (parallelFetchRanges.isEmpty() && !isWorthwhile(mirror, next, nowMs))) {
            return false;
        }
        for (SourceConnection lane : lanes) {
            int bytes = (int) Math.min(RANGE_BYTES, leftBytes.getAsLong());
            if (bytes < MIN_BYTES) {
                break; // Wait until some records have been appended.
            }
            if (!lane.isBusy() && network.ready(lane.node(), nowMs)) {
                Optional<ParallelFetchRanges.Range> piece = parallelFetchRanges.add(
                        next.fetchOffset(), mirror.partition().sourceEnd(), bytes);
                if (piece.isEmpty()) {
                    break;
                }
                sendFetch(network, lane, mirror, piece.get(), nowMs);
            }
        }
        return !parallelFetchRanges.isEmpty();
    }

    private boolean isWorthwhile(MirrorFetchState mirror, FetchPoint next, long nowMs) {
        long piece = mirror.ranges().offsetsIn(RANGE_BYTES);
        return leaders.roundTripMs() >= MIN_ROUND_TRIP_MS
                && mirror.sourceEpoch() >= 0
                && nowMs >= mirror.sequentialUntilMs()
                && piece > 0
                && mirror.partition().sourceEnd() - next.fetchOffset() > piece;
    }

    private void sendFetch(
            NetworkClient network,
            SourceConnection lane,
            MirrorFetchState mirror,
            ParallelFetchRanges.Range piece,
            long nowMs) {
        PartitionFetch asked =
                new PartitionFetch(mirror, new FetchPoint(mirror.sourceEpoch(), piece.from(), FetchPoint.NO_EPOCH));
        sender.send(
                network,
                lane,
                List.of(asked),
                piece.maxBytes(),
                nowMs,
                (response, found) -> onResponse(lane, asked, piece, response, found));
    }

    private void onResponse(
            SourceConnection lane,
            PartitionFetch asked,
            ParallelFetchRanges.Range piece,
            ClientResponse response,
            Map<PartitionFetch, FetchResponseData.PartitionData> found) {
        lane.failed();
        MirrorFetchState mirror = asked.mirror();
        if (!mirror.ranges().has(piece)) {
            return; // The partition's fetch has restarted in the meantime.
        }
        FetchResponseData.PartitionData data = found.get(asked);
        if (!response.hasResponse()
                || data == null
                || data.errorCode() != Errors.NONE.code()
                || FetchResponse.isDivergingEpoch(data)
                || !mirror.ranges()
                        .complete(
                                piece,
                                WholeBatches.in(
                                        SourceResponseHandler.records(data), piece.from(), FetchPoint.NO_EPOCH))) {
            mirror.sequentialUntil(time.milliseconds() + SourceResponseHandler.ERROR_BACKOFF_MS);
            return;
        }
        mirror.partition().updateSourceOffsets(data.logStartOffset(), data.highWatermark());
        FetchPoint next = mirror.next();
        while (next != null) {
            Optional<WholeBatches> batches = mirror.ranges().take(next.fetchOffset());
            if (batches.isEmpty() || !responseHandler.append(mirror, next, batches.get(), data)) {
                return;
            }
            next = mirror.next();
        }
    }
}
