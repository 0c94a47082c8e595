package io.millrace.feature.queues.http.share;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.partition.SessionlessShareService;
import io.millrace.feature.queues.partition.SharePartitionStatus;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.request.ShareReply;
import io.millrace.metadata.service.ReadOnlyMetadata;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Rejects acquiring and acknowledging records, for a read-only HTTP API. Immutable. */
public final class ReadOnlyShareService implements SessionlessShareService {
    private static final OperationError READ_ONLY_ERROR =
            new OperationError(OperationError.Reason.POLICY_VIOLATION, ReadOnlyMetadata.ERROR_MESSAGE);

    private final SessionlessShareService shares;

    public ReadOnlyShareService(SessionlessShareService shares) {
        this.shares = shares;
    }

    @Override
    public Future<ShareReply> fetchSessionless(SessionlessShareRequest request, ShareFetchParams params) {
        Map<PartitionId, Optional<OperationError>> errors = new HashMap<>();
        request.acknowledgements().keySet().forEach(partition -> errors.put(partition, Optional.of(READ_ONLY_ERROR)));
        return Future.succeededFuture(new ShareReply(0, errors, List.of()));
    }

    @Override
    public Future<Outcome<Long>> redrive(String groupId, PartitionId partition, List<Long> offsets, int times) {
        return Future.succeededFuture(new Outcome.Refused<>(READ_ONLY_ERROR));
    }

    @Override
    public Future<Outcome<Long>> releaseAll(
            String groupId, PartitionId partition, boolean endsDelays, boolean validateOnly) {
        return validateOnly
                ? shares.releaseAll(groupId, partition, endsDelays, true)
                : Future.succeededFuture(new Outcome.Refused<>(READ_ONLY_ERROR));
    }

    @Override
    public Future<List<SharePartitionStatus>> report(String groupId) {
        return shares.report(groupId);
    }

    @Override
    public void leave(String groupId, String memberId) {
        // No consumer was admitted.
    }

    @Override
    public Future<Optional<OperationError>> skip(
            String groupId, PartitionId partition, Set<Long> offsets, boolean validateOnly) {
        return validateOnly
                ? shares.skip(groupId, partition, offsets, true)
                : Future.succeededFuture(Optional.of(READ_ONLY_ERROR));
    }
}
