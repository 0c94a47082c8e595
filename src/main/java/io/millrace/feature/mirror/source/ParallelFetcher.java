package io.millrace.feature.mirror.source;

import io.millrace.feature.mirror.source.SourceFetchSender.Asked;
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
    private static final long FAR_MS = 10;
    private static final int PIECE_BYTES = 4 << 20;
    private static final int LEAST_BYTES = 1 << 20;

    private final SourceFetchSender questions;
    private final SourceResponseHandler answers;
    private final SourceLeaders leaders;
    private final LongSupplier leftBytes;
    private final Time time;

    /**
     * Creates an idle fetcher.
     *
     * @param leftBytes supplies the remaining fetch budget
     */
    ParallelFetcher(
            SourceFetchSender questions,
            SourceResponseHandler answers,
            SourceLeaders leaders,
            LongSupplier leftBytes,
            Time time) {
        this.questions = questions;
        this.answers = answers;
        this.leaders = leaders;
        this.leftBytes = leftBytes;
        this.time = time;
    }

    /** Requests as much of a partition as the budget allows. Returns false if the regular fetch path must be used. */
    boolean fetch(NetworkClient network, List<SourceConnection> lanes, MirrorFetchState mirror, long nowMs) {
        FetchPoint next = mirror.next();
        ParallelFetchRanges parallelFetchRanges = mirror.pieces();
        if (next == null || (parallelFetchRanges.isEmpty() && !isWorthwhile(mirror, next, nowMs))) {
            return false;
        }
        for (SourceConnection lane : lanes) {
            int bytes = (int) Math.min(PIECE_BYTES, leftBytes.getAsLong());
            if (bytes < LEAST_BYTES) {
                break; // Wait until some records have been appended.
            }
            if (!lane.isBusy() && network.ready(lane.node(), nowMs)) {
                Optional<ParallelFetchRanges.Piece> piece = parallelFetchRanges.add(
                        next.fetchOffset(), mirror.partition().sourceEnd(), bytes);
                if (piece.isEmpty()) {
                    break;
                }
                ask(network, lane, mirror, piece.get(), nowMs);
            }
        }
        return !parallelFetchRanges.isEmpty();
    }

    private boolean isWorthwhile(MirrorFetchState mirror, FetchPoint next, long nowMs) {
        long piece = mirror.pieces().offsetsIn(PIECE_BYTES);
        return leaders.roundTripMs() >= FAR_MS
                && mirror.sourceEpoch() >= 0
                && nowMs >= mirror.plainUntilMs()
                && piece > 0
                && mirror.partition().sourceEnd() - next.fetchOffset() > piece;
    }

    private void ask(
            NetworkClient network,
            SourceConnection lane,
            MirrorFetchState mirror,
            ParallelFetchRanges.Piece piece,
            long nowMs) {
        Asked asked = new Asked(mirror, new FetchPoint(mirror.sourceEpoch(), piece.from(), FetchPoint.NO_EPOCH));
        questions.ask(
                network,
                lane,
                List.of(asked),
                piece.maxBytes(),
                nowMs,
                (response, found) -> answered(lane, asked, piece, response, found));
    }

    private void answered(
            SourceConnection lane,
            Asked asked,
            ParallelFetchRanges.Piece piece,
            ClientResponse response,
            Map<Asked, FetchResponseData.PartitionData> found) {
        lane.failed();
        MirrorFetchState mirror = asked.mirror();
        if (!mirror.pieces().has(piece)) {
            return; // The partition's fetch has restarted in the meantime.
        }
        FetchResponseData.PartitionData data = found.get(asked);
        if (!response.hasResponse()
                || data == null
                || data.errorCode() != Errors.NONE.code()
                || FetchResponse.isDivergingEpoch(data)
                || !mirror.pieces()
                        .found(
                                piece,
                                WholeBatches.in(
                                        SourceResponseHandler.records(data), piece.from(), FetchPoint.NO_EPOCH))) {
            mirror.plainUntil(time.milliseconds() + SourceResponseHandler.TROUBLE_REST_MS);
            return;
        }
        mirror.partition().sourceHas(data.logStartOffset(), data.highWatermark());
        FetchPoint next = mirror.next();
        while (next != null) {
            Optional<WholeBatches> batches = mirror.pieces().take(next.fetchOffset());
            if (batches.isEmpty() || !answers.append(mirror, next, batches.get(), data)) {
                return;
            }
            next = mirror.next();
        }
    }
}
