package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.request.ShareFetchResult;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchPurpose;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A share fetch that waits for records. It tries its partitions in order, and again whenever records are appended or
 * released or a partition is loaded, until it acquires records or times out. Errors for unauthorized partitions are
 * added only at the end, so that the consumer does not retry in a tight loop. A delivery is persisted before it is sent, so that
 * the next leader knows of it. Owned by the group's {@link HostedShareGroup}.
 */
final class DelayedShareFetch {
    /** Ends before a broker that has forwarded the fetch gives up, which would leave the records locked for nobody. */
    private static final long MAX_WRITE_WAIT_MS = 5_000;

    /** Delays a response that has only errors. Consumers retry at once, also while their metadata names a former leader. */
    private static final long ERROR_DELAY_MS = 50;

    /** Kafka's consumer retries after this reason. */
    private static final OperationError NOT_PERSISTED = new OperationError(
            OperationError.Reason.NOT_LEADER,
            "The leader could not store the delivery at the share coordinator. Retry the request.");

    private final HostedShareGroup host;
    private final String memberId;
    private final ShareReadAuthorizer authorizer;
    private final List<PartitionId> partitions;
    private final ShareFetchParams params;
    private final Promise<List<ShareFetchResult>> promise = Promise.promise();
    private final List<ShareFetchResult> found = new ArrayList<>();

    /** The write of each delivery in {@link #found}, and its error. */
    private final Map<PartitionId, Future<Optional<OperationError>>> writes = new HashMap<>();

    private boolean attempting;
    private boolean responding;
    private boolean retryRequested;
    private boolean timeIsUp;
    /**
     * Whether the consumer has left or reopened its session on another connection, so that it would not receive the
     * records.
     */
    private boolean cancelled;
    /** Whether the consumer's minimum bytes were available at the last check. */
    private boolean enough;

    private boolean watching;
    private long timer = -1;

    DelayedShareFetch(
            HostedShareGroup host,
            String memberId,
            ShareReadAuthorizer authorizer,
            List<PartitionId> partitions,
            ShareFetchParams params) {
        this.host = host;
        this.memberId = memberId;
        this.authorizer = authorizer;
        this.partitions = partitions;
        this.params = params;
        this.enough = params.minBytes() <= 1;
    }

    Future<List<ShareFetchResult>> begin() {
        if (partitions.isEmpty() || !params.any()) {
            return Future.succeededFuture(List.of());
        }
        if (partitions.stream().noneMatch(this::mayRead)) {
            return Future.succeededFuture(refused());
        }
        host.park(this);
        if (params.maxWaitMs() <= 0) {
            end(); // Watching the log would return immediately, and recurse without end.
        } else {
            timer = host.services().vertx().setTimer(params.maxWaitMs(), due -> end());
            tryComplete();
        }
        return promise.future();
    }

    private boolean mayRead(PartitionId place) {
        return authorizer.authorize(place).isEmpty();
    }

    private List<ShareFetchResult> refused() {
        return partitions.stream()
                .flatMap(place -> authorizer.authorize(place).stream()
                        .map(operationError -> ShareFetchResult.refused(place, operationError)))
                .toList();
    }

    boolean isOf(String member) {
        return memberId.equals(member);
    }

    /** Cancels the fetch because its consumer is no longer waiting. */
    void cancel() {
        cancelled = true;
        if (responding) {
            respond(); // Its records were not sent, so they must not count as delivered when the member's locks end.
        } else {
            end();
        }
    }

    /** Ends the wait and makes a final attempt. */
    void end() {
        timeIsUp = true;
        enough = true;
        tryComplete();
    }

    void tryComplete() {
        if (attempting) {
            retryRequested = true;
        } else if (!enough) {
            await(params.minBytes(), params.maxBytes());
        } else if (!promise.future().isComplete()) {
            attempting = true;
            retryRequested = false;
            next(0);
        }
    }

    /** Waits for new records again, which is impossible while another fetch reads their partition. */
    void resumeWatching() {
        if (attempting) {
            return;
        }
        if (!enough) {
            await(params.minBytes(), params.maxBytes());
        } else if (!promise.future().isComplete()) {
            await(1, 1);
        }
    }

    /**
     * Acquires records from the partitions starting at {@code index}. Loops instead of recursing while reads complete
     * synchronously.
     */
    private void next(int index) {
        int at = index;
        while (at < partitions.size() && remainingLimits().any() && !cancelled) {
            Future<Optional<ShareFetchResult>> taken = acquire(partitions.get(at++));
            if (!taken.isComplete()) {
                int following = at;
                taken.onComplete(done -> {
                    done(done.succeeded() ? done.result() : Optional.empty());
                    next(following);
                    host.resumeWatching();
                });
                return;
            }
            done(taken.succeeded() ? taken.result() : Optional.empty());
        }
        onAttemptDone();
    }

    private void done(Optional<ShareFetchResult> records) {
        records.ifPresent(found::add);
    }

    private ShareFetchParams remainingLimits() {
        long count = found.stream().mapToLong(ShareFetchResult::count).sum();
        long bytes = found.stream()
                .mapToLong(records -> records.records().sizeBytes())
                .sum();
        return new ShareFetchParams(
                params.maxWaitMs(),
                params.minBytes(),
                (int) Math.max(0, params.maxBytes() - bytes),
                (int) Math.max(0, params.maxRecords() - count),
                params.batchSize(),
                params.exact());
    }

    private Future<Optional<ShareFetchResult>> acquire(PartitionId place) {
        if (!mayRead(place)) {
            return Future.succeededFuture(Optional.empty());
        }
        Outcome<Optional<HostedSharePartition>> share = host.find(place);
        if (share instanceof Outcome.Refused<Optional<HostedSharePartition>> refused) {
            return Future.succeededFuture(Optional.of(ShareFetchResult.refused(place, refused.error())));
        }
        return share.orElseThrow().map(this::acquire).orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    private Future<Optional<ShareFetchResult>> acquire(HostedSharePartition share) {
        Future<Optional<ShareFetchResult>> fetched = params.maxWaitMs() <= 0 && found.isEmpty()
                ? share.fetcher().fetchInTurn(memberId, remainingLimits())
                : share.fetcher().fetch(memberId, remainingLimits(), host.config());
        return fetched.map(result -> {
            if (result.isPresent() && !result.get().acquired().isEmpty()) {
                writes.put(share.partitionId(), share.whenPersisted());
            }
            return result;
        });
    }

    private void onAttemptDone() {
        host.scheduleExpiry();
        if (!found.isEmpty()) {
            respondWhenPersisted();
            host.wake(); // Other fetches may have skipped partitions during this read.
            return;
        }
        attempting = false;
        if (timeIsUp) {
            respond();
        } else if (retryRequested) {
            tryComplete();
        } else {
            await(1, 1);
        }
    }

    /** The fetch stays in its attempt, so it acquires nothing more. */
    private void respondWhenPersisted() {
        responding = true;
        Vertx vertx = host.services().vertx();
        vertx.cancelTimer(timer);
        if (cancelled) {
            respond();
        } else if (writes.isEmpty() && !timeIsUp) {
            timer = vertx.setTimer(Math.min(params.maxWaitMs(), ERROR_DELAY_MS), due -> respond());
        } else {
            timer = vertx.setTimer(MAX_WRITE_WAIT_MS, due -> respond());
            Future.join(List.copyOf(writes.values())).onComplete(written -> respond());
        }
    }

    private void respond() {
        if (promise.future().isComplete()) {
            return;
        }
        host.services().vertx().cancelTimer(timer);
        host.unpark(this);
        List<ShareFetchResult> unsent = found.stream()
                .filter(result -> cancelled || !isPersisted(result))
                .toList();
        found.removeAll(unsent);
        unsent.forEach(this::release);
        if (!cancelled) {
            unsent.forEach(result -> found.add(ShareFetchResult.refused(result.partitionId(), NOT_PERSISTED)));
        }
        found.forEach(this::countTraffic);
        promise.complete(results());
        if (!unsent.isEmpty()) {
            host.wake();
        }
    }

    private boolean isPersisted(ShareFetchResult result) {
        Future<Optional<OperationError>> write = writes.get(result.partitionId());
        return write == null || (write.succeeded() && write.result().isEmpty());
    }

    /**
     * Returns the acquired records and the authorization errors. Records acquired before a permission was revoked are
     * still returned.
     */
    private List<ShareFetchResult> results() {
        List<ShareFetchResult> answer = new ArrayList<>(found);
        Set<PartitionId> told =
                found.stream().map(ShareFetchResult::partitionId).collect(Collectors.toSet());
        refused().stream()
                .filter(refusal -> !told.contains(refusal.partitionId()))
                .forEach(answer::add);
        return answer;
    }

    /** A view has no hosted partition, and counts its own traffic. */
    private void countTraffic(ShareFetchResult result) {
        if (!result.acquired().isEmpty()) {
            host.services()
                    .hosted()
                    .find(result.partitionId().topicId(), result.partitionId().partition())
                    .ifPresent(hosted -> hosted.onFetched(result.records().sizeBytes()));
        }
    }

    private void release(ShareFetchResult records) {
        records.records().close();
        host.served(records.partitionId()).ifPresent(share -> share.releaseUnsent(memberId, records.acquired()));
    }

    /** Retries the fetch once {@code minBytes} are readable. When waiting for a single byte, only new records count. */
    private void await(int minBytes, int maxBytes) {
        if (watching) {
            return;
        }
        List<PartitionRead> reads = new ArrayList<>();
        for (PartitionId place : partitions) {
            if (mayRead(place)
                    && host.find(place) instanceof Outcome.Done<Optional<HostedSharePartition>> done
                    && done.value().isPresent()) {
                HostedSharePartition share = done.value().get();
                (minBytes > 1 ? share.fetcher().next() : share.fetcher().end())
                        .ifPresent(offset -> reads.add(share.read(offset, maxBytes)));
            }
        }
        if (reads.isEmpty()) {
            return;
        }
        watching = true;
        host.services()
                .fetches()
                .fetch(new FetchCommand(
                        HostedSharePartition.isolation(host.config()),
                        minBytes,
                        maxBytes,
                        params.maxWaitMs(),
                        reads,
                        Optional.empty(),
                        FetchPurpose.SHARE_GROUP))
                .onComplete(done -> {
                    watching = false;
                    enough = true;
                    if (done.succeeded()) {
                        done.result().forEach(DelayedShareFetch::close);
                    }
                    tryComplete();
                });
    }

    static void close(Outcome<FetchedPartition> outcome) {
        if (outcome instanceof Outcome.Done<FetchedPartition> done) {
            done.value().records().close();
        }
    }
}
