package io.millrace.feature.queues.routing;

import io.millrace.cluster.rpc.PeerRequest;
import io.millrace.cluster.rpc.WireFormat;
import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.routing.RoutedShares.AcquiredPartition;
import io.millrace.feature.queues.routing.RoutedShares.Visited;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request of an HTTP share consumer to a remote partition leader. Immutable.
 *
 * @param leaves whether the request only reports that the consumer has left
 */
record ShareFetchRpc(SessionlessShareRequest request, ShareFetchParams params, boolean leaves) {
    static final PeerRequest<ShareFetchRpc, Visited> KIND = new PeerRequest<>(
            "http-share",
            WireFormat.STANDARD
                    .convert(ShareFetchParams.class, Limits.class, Limits::of, Limits::restore)
                    .convert(Visited.class, Response.class, Response::of, Response::restore)) {};

    private record Limits(int maxWaitMs, int maxBytes, int maxRecords) {
        static Limits of(ShareFetchParams params) {
            return new Limits(params.maxWaitMs(), params.maxBytes(), params.maxRecords());
        }

        ShareFetchParams restore() {
            return RoutedShares.fetchParams(maxWaitMs, maxBytes, maxRecords);
        }
    }

    private record Response(
            int lockMs, Map<PartitionId, Outcome<Boolean>> acknowledged, List<AcquiredPartition> partitions) {
        static Response of(Visited result) {
            Map<PartitionId, Outcome<Boolean>> outcomes = new LinkedHashMap<>();
            result.acknowledged()
                    .forEach((partition, error) -> outcomes.put(
                            partition,
                            error.<Outcome<Boolean>>map(Outcome.Refused::new).orElse(Outcome.done(true))));
            return new Response(result.lockMs(), outcomes, result.partitions());
        }

        Visited restore() {
            Map<PartitionId, Optional<OperationError>> errors = new LinkedHashMap<>();
            acknowledged.forEach((partition, outcome) ->
                    errors.put(partition, outcome.fold(done -> Optional.empty(), Optional::of)));
            return new Visited(lockMs, errors, partitions);
        }
    }
}
