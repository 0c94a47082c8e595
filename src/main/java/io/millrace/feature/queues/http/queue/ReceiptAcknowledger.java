package io.millrace.feature.queues.http.queue;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.routing.RoutedShares;
import io.millrace.http.Problems;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Passes the acknowledgements of one request to the partition leaders. Confined to the request's event loop. */
final class ReceiptAcknowledger {
    /** A leader reports an invalid request for an offset that it has not delivered since a reset. */
    private static final Set<Reason> LOCK_LOST =
            Set.of(Reason.INVALID_RECORD_STATE, Reason.INVALID_REQUEST, Reason.FENCED_STATE_EPOCH);

    private final RoutedShares shares;
    private final QueueId queue;
    private final OfRange ofRange;
    private int lockMs = Integer.MAX_VALUE;

    /** Creates the acknowledgement of consecutive offsets. */
    @FunctionalInterface
    interface OfRange {
        Acknowledgement create(long first, long last);
    }

    ReceiptAcknowledger(RoutedShares shares, QueueId queue, OfRange ofRange) {
        this.shares = shares;
        this.queue = queue;
        this.ofRange = ofRange;
    }

    /** Returns the shortest lock that a leader has confirmed. */
    int lockMs() {
        return lockMs;
    }

    /** Returns the receipts that have expired. Fails if the outcome of any receipt is unknown. */
    Future<List<Receipt>> acknowledge(Collection<Receipt> receipts) {
        return sendAll(receipts.stream()
                .collect(Collectors.groupingBy(receipt -> Map.entry(receipt.owner(), receipt.partition())))
                .values());
    }

    private Future<List<Receipt>> sendAll(Collection<List<Receipt>> batches) {
        List<Future<List<Receipt>>> sent = batches.stream().map(this::send).toList();
        return Future.join(sent)
                .map(done -> sent.stream()
                        .flatMap(expired -> expired.result().stream())
                        .toList());
    }

    private List<Acknowledgement> ranges(List<Receipt> batch) {
        long[] offsets = batch.stream().mapToLong(Receipt::offset).sorted().toArray();
        List<Acknowledgement> ranges = new ArrayList<>();
        int first = 0;
        for (int index = 0; index < offsets.length; index++) {
            if (index == offsets.length - 1 || offsets[index + 1] != offsets[index] + 1) {
                ranges.add(ofRange.create(offsets[first], offsets[index]));
                first = index + 1;
            }
        }
        return ranges;
    }

    /** The leader applies a batch atomically, so one with an expired receipt is split. */
    private Future<List<Receipt>> send(List<Receipt> batch) {
        PartitionId partition = batch.get(0).partition();
        if (!partition.topicId().equals(queue.topicId())) {
            return Future.succeededFuture(batch); // The topic was recreated.
        }

        SessionlessShareRequest request = new SessionlessShareRequest(
                queue.groupId(), batch.get(0).owner().id(), "", List.of(), Map.of(partition, ranges(batch)));
        return shares.shareFetch(request, ShareFetchParams.NOTHING).compose(reply -> {
            Optional<OperationError> error =
                    Objects.requireNonNull(reply.acknowledged().get(partition));
            Problems.throwIfPresent(error.filter(cause -> !LOCK_LOST.contains(cause.reason())));
            if (error.isEmpty()) {
                lockMs = Math.min(lockMs, reply.lockMs());
                return Future.succeededFuture(List.of());
            }
            return batch.size() == 1
                    ? Future.succeededFuture(batch)
                    : sendAll(batch.stream().map(List::of).toList());
        });
    }
}
