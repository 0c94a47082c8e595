package io.millrace.feature.queues.partition;

import io.millrace.common.PartitionId;

import io.millrace.common.Outcome;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchedPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A share fetch that waits for records. It tries its partitions in order, and again whenever records are appended or
 * released or a partition is loaded, until it acquires records or times out. Errors for unauthorized partitions are
 * added only at the end, so that the consumer does not retry in a tight loop. Owned by the group's {@link HostedShareGroup}.
 */
final class DelayedShareFetch {
    private final HostedShareGroup host;
    private final String memberId;
    private final ShareReadAuthorizer right;
    private final List<PartitionId> places;
    private final ShareFetchParams wishes;
    private final Promise<List<ShareFetchResult>> promise = Promise.promise();
    private final List<ShareFetchResult> found = new ArrayList<>();
    private boolean looking;
    private boolean lookAgain;
    private boolean timeIsUp;
    /**
     * Whether the consumer has left or reopened its session on another connection, so that it would not receive the
     * records.
     */
    private boolean dismissed;
    /** Whether the consumer's minimum bytes were available at the last check. */
    private boolean enough;

    private boolean watching;
    private long timer = -1;

    DelayedShareFetch(
            HostedShareGroup host,
            String memberId,
            ShareReadAuthorizer right,
            List<PartitionId> places,
            ShareFetchParams wishes) {
        this.host = host;
        this.memberId = memberId;
        this.right = right;
        this.places = places;
        this.wishes = wishes;
        this.enough = wishes.minBytes() <= 1;
    }

    Future<List<ShareFetchResult>> begin() {
        if (places.isEmpty() || !wishes.any()) {
            return Future.succeededFuture(List.of());
        }
        if (places.stream().noneMatch(this::mayRead)) {
            return Future.succeededFuture(refused());
        }
        host.park(this);
        timer = host.services().vertx().setTimer(Math.max(1, wishes.maxWaitMs()), due -> end());
        look();
        return promise.future();
    }

    private boolean mayRead(PartitionId place) {
        return right.complaint(place).isEmpty();
    }

    private List<ShareFetchResult> refused() {
        return places.stream()
                .flatMap(place -> right.complaint(place).stream()
                        .map(operationError -> ShareFetchResult.refused(place, operationError)))
                .toList();
    }

    boolean isOf(String member) {
        return memberId.equals(member);
    }

    /** Cancels the fetch because its consumer is no longer waiting. */
    void dismiss() {
        dismissed = true;
        end();
    }

    /** Ends the wait and makes a final attempt. */
    void end() {
        timeIsUp = true;
        enough = true;
        look();
    }

    void look() {
        if (looking) {
            lookAgain = true;
        } else if (!enough) {
            await(wishes.minBytes(), wishes.maxBytes());
        } else if (!promise.future().isComplete()) {
            looking = true;
            lookAgain = false;
            next(0);
        }
    }

    /**
     * Acquires records from the partitions starting at {@code index}. Loops instead of recursing while reads complete
     * synchronously.
     */
    private void next(int index) {
        int at = index;
        while (at < places.size() && room().any() && !dismissed) {
            Future<Optional<ShareFetchResult>> taken = take(places.get(at++));
            if (!taken.isComplete()) {
                int following = at;
                taken.onComplete(done -> {
                    done(done.succeeded() ? done.result() : Optional.empty());
                    next(following);
                });
                return;
            }
            done(taken.succeeded() ? taken.result() : Optional.empty());
        }
        looked();
    }

    private void done(Optional<ShareFetchResult> records) {
        records.ifPresent(found::add);
    }

    private ShareFetchParams room() {
        long count = found.stream().mapToLong(ShareFetchResult::count).sum();
        long bytes = found.stream()
                .mapToLong(records -> records.records().sizeBytes())
                .sum();
        return new ShareFetchParams(
                wishes.maxWaitMs(),
                wishes.minBytes(),
                (int) Math.max(0, wishes.maxBytes() - bytes),
                (int) Math.max(0, wishes.maxRecords() - count),
                wishes.batchSize(),
                wishes.exact());
    }

    private Future<Optional<ShareFetchResult>> take(PartitionId place) {
        if (!mayRead(place)) {
            return Future.succeededFuture(Optional.empty());
        }
        Outcome<Optional<HostedSharePartition>> share = host.find(place);
        if (share instanceof Outcome.Refused<Optional<HostedSharePartition>> refused) {
            return Future.succeededFuture(Optional.of(ShareFetchResult.refused(place, refused.refusal())));
        }
        return ((Outcome.Done<Optional<HostedSharePartition>>) share)
                .value()
                .map(known -> known.take(memberId, room(), host.config()))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    private void looked() {
        looking = false;
        boolean any = !found.isEmpty();
        if (dismissed) {
            found.forEach(this::giveBack);
            found.clear();
        }
        host.arm();
        if (any || timeIsUp) {
            host.services().vertx().cancelTimer(timer);
            host.unpark(this);
            promise.complete(answer());
            if (any) {
                host.wake(); // Other fetches may have skipped partitions during this read.
            }
        } else if (lookAgain) {
            look();
        } else {
            await(1, 1);
        }
    }

    /**
     * Returns the acquired records and the authorization errors. Records acquired before a permission was revoked are
     * still returned.
     */
    private List<ShareFetchResult> answer() {
        List<ShareFetchResult> answer = new ArrayList<>(found);
        Set<PartitionId> told = found.stream().map(ShareFetchResult::place).collect(Collectors.toSet());
        refused().stream().filter(refusal -> !told.contains(refusal.place())).forEach(answer::add);
        return answer;
    }

    private void giveBack(ShareFetchResult records) {
        records.records().close();
        if (host.find(records.place()) instanceof Outcome.Done<Optional<HostedSharePartition>> done) {
            done.value().ifPresent(share -> share.giveBack(memberId, records.acquired()));
        }
    }

    /** Retries the fetch once {@code minBytes} are readable. When waiting for a single byte, only new records count. */
    private void await(int minBytes, int maxBytes) {
        if (watching) {
            return;
        }
        List<PartitionRead> reads = new ArrayList<>();
        for (PartitionId place : places) {
            if (mayRead(place)
                    && host.find(place) instanceof Outcome.Done<Optional<HostedSharePartition>> done
                    && done.value().isPresent()) {
                HostedSharePartition share = done.value().get();
                (minBytes > 1 ? share.next() : share.end())
                        .ifPresent(offset -> reads.add(share.read(offset, maxBytes)));
            }
        }
        if (reads.isEmpty()) {
            return;
        }
        watching = true;
        FetchIsolation isolation =
                host.config().readCommitted() ? FetchIsolation.LAST_STABLE_OFFSET : FetchIsolation.HIGH_WATERMARK;
        host.services()
                .fetches()
                .fetch(new FetchCommand(isolation, minBytes, maxBytes, wishes.maxWaitMs(), reads))
                .onComplete(done -> {
                    watching = false;
                    enough = true;
                    if (done.succeeded()) {
                        done.result().forEach(DelayedShareFetch::close);
                    }
                    look();
                });
    }

    private static void close(Outcome<FetchedPartition> outcome) {
        if (outcome instanceof Outcome.Done<FetchedPartition> done) {
            done.value().records().close();
        }
    }
}
