package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.feature.queues.coordinator.Acknowledgement;
import io.millrace.feature.queues.coordinator.LockOwners;
import io.millrace.feature.queues.coordinator.SharePartitionStats;
import io.millrace.feature.queues.request.ShareFetchResult;
import io.millrace.feature.queues.request.ShareRequest;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The state of one share group on this broker: its share sessions and the share-partitions that this broker leads, each
 * tied to one leader epoch. Owned by the verticle that created it.
 */
final class HostedShareGroup {
    private static final long LINGER_MS = 30_000;

    private final String groupId;
    private final ShareServices services;
    private final Map<String, ShareSession> sessions = new HashMap<>();
    private final SharePartitions partitions;
    private final Set<DelayedShareFetch> waiting = new LinkedHashSet<>();
    private final Set<RecordWatch> watches = new LinkedHashSet<>();
    private final GroupDeadLetterState deadLetterState;
    private final ShareGroupHeapAccount heap;
    private final Consumer<HostedShareGroup> onIdle;
    private boolean visited;
    private boolean lingering;
    private long timer = -1;
    private long timerAtMs;

    /** @param onIdle called when this group may have become idle for a reason other than a session closing */
    HostedShareGroup(String groupId, ShareServices services, Consumer<HostedShareGroup> onIdle) {
        this.groupId = groupId;
        this.services = services;
        this.deadLetterState = new GroupDeadLetterState(groupId, services);
        this.heap = new ShareGroupHeapAccount(groupId, services);
        this.onIdle = onIdle;
        this.partitions = new SharePartitions(this);
    }

    String groupId() {
        return groupId;
    }

    GroupDeadLetterState deadLetterState() {
        return deadLetterState;
    }

    ShareGroupHeapAccount heap() {
        return heap;
    }

    /** Reports the group's size to the broker's heap accounting. */
    void updateHeapUsage() {
        heap.measure(sessions.values(), partitions, deadLetterState);
    }

    /** See {@link ShareGroupHeapAccount#admit}. */
    Optional<OperationError> admit(ShareRequest request) {
        return heap.admit(request, session(request.memberId()), partitions);
    }

    ShareServices services() {
        return services;
    }

    ShareConfig config() {
        return services.settings().of(groupId);
    }

    Optional<ShareSession> session(String memberId) {
        return Optional.ofNullable(sessions.get(memberId));
    }

    void open(String memberId, String client, ShareSession session) {
        if (sessions.isEmpty()) {
            // Delays and requests for counts keep partitions loaded while an empty group is reset.
            partitions.served().forEach(share -> share.fetcher().checkBeforeFetching());
        }
        deadLetterState.remember(memberId, client);
        sessions.put(memberId, session);
        cancelFetches(memberId);
    }

    /** Cancels a member's pending fetches, so that they do not acquire records for a consumer that is gone. */
    private void cancelFetches(String memberId) {
        List.copyOf(waiting).stream()
                .filter(fetching -> fetching.isOf(memberId))
                .forEach(DelayedShareFetch::cancel);
    }

    /** Closes the member's session, if any, and releases its records. Delivery counts are kept. */
    boolean close(String memberId) {
        boolean there = sessions.remove(memberId) != null;
        cancelFetches(memberId);
        partitions.served().forEach(share -> share.release(memberId));
        wake();
        return there;
    }

    /** Returns whether this object can be discarded because all its state can be reloaded. */
    boolean isIdle() {
        return !lingering
                && sessions.isEmpty()
                && waiting.isEmpty()
                && partitions.served().stream().noneMatch(HostedSharePartition::isBusy);
    }

    /** Keeps the partition state loaded for a while, because a sessionless consumer may return. */
    void linger() {
        visited = true;
        if (!lingering) {
            lingering = true;
            waitForVisits();
        }
    }

    private void waitForVisits() {
        visited = false;
        services.vertx().setTimer(LINGER_MS, due -> {
            if (visited) {
                waitForVisits();
            } else {
                lingering = false;
                notifyIdle();
            }
        });
    }

    /** Signals that a partition has no more pending work. */
    void notifyIdle() {
        onIdle.accept(this);
    }

    /** Returns whether no state change is waiting to be persisted. */
    boolean isFlushed() {
        return partitions.served().stream().allMatch(HostedSharePartition::isFlushed);
    }

    /** Completes when all state changes so far are persisted. */
    Future<?> whenPersisted() {
        return Future.join(partitions.served().stream()
                .map(HostedSharePartition::whenPersisted)
                .toList());
    }

    /** See {@link SharePartitions#find}. */
    Outcome<Optional<HostedSharePartition>> find(PartitionId place) {
        return partitions.find(place);
    }

    /** Like {@link SharePartitions#loaded}, but reloads state that has lingered through a reset of the group. */
    Future<Outcome<HostedSharePartition>> loaded(PartitionId place) {
        Optional<HostedSharePartition> cached = find(place).fold(found -> found, error -> Optional.empty());
        return cached.map(HostedSharePartition::checkCurrent)
                .orElseGet(Future::succeededFuture)
                .compose(checked -> partitions.loaded(place));
    }

    /** Returns a partition if it is loaded. */
    Optional<HostedSharePartition> served(PartitionId partition) {
        return partitions.served(partition);
    }

    /** Returns why some of these partitions have no records for a fetch although the queue is not known to be empty. */
    List<ShareFetchResult> obstacles(List<PartitionId> fetched) {
        List<ShareFetchResult> errors = new ArrayList<>();
        for (PartitionId partition : fetched) {
            served(partition)
                    .map(share -> share.fetcher().bound().map(bound -> new OperationError(Reason.THROTTLED, bound)))
                    .orElseGet(() -> Optional.of(partitions.loading(partition)))
                    .ifPresent(error -> errors.add(ShareFetchResult.refused(partition, error)));
        }
        return errors;
    }

    List<SharePartitionStatus> report() {
        long nowMs = services.clock().monotonicMs();
        return partitions.served().stream()
                .map(share -> {
                    SharePartitionStats census = share.stats();
                    Map<String, String> names = new HashMap<>();
                    census.inFlight().keySet().forEach(member -> names.put(member, deadLetterState.client(member)));
                    long leftMs = census.firstLockEndMs().stream()
                            .map(endMs -> Math.max(0, endMs - nowMs))
                            .findFirst()
                            .orElse(0);
                    return new SharePartitionStatus(
                            share.partitionId(),
                            census,
                            leftMs,
                            names,
                            share.fetcher().orderingStats());
                })
                .toList();
    }

    /** Applies a member's acknowledgements to each partition. */
    Future<Map<PartitionId, Optional<OperationError>>> acknowledge(
            String memberId, ShareReadAuthorizer right, Map<PartitionId, List<Acknowledgement>> acknowledgements) {
        Map<PartitionId, Optional<OperationError>> answers = new LinkedHashMap<>();
        List<Future<?>> all = new ArrayList<>();
        acknowledgements.forEach((place, said) -> {
            Optional<OperationError> complaint = right.authorize(place);
            if (complaint.isPresent()) {
                answers.put(place, complaint);
                return;
            }
            Outcome<Optional<HostedSharePartition>> found = find(place);
            if (found instanceof Outcome.Refused<Optional<HostedSharePartition>> refused) {
                answers.put(place, Optional.of(refused.error()));
                return;
            }
            Optional<HostedSharePartition> share = found.orElseThrow();
            answers.put(place, Optional.empty());
            all.add(share.map(known -> acknowledge(known, memberId, said))
                    .orElseGet(() -> acknowledgeAfterLoad(place, memberId, said))
                    .onSuccess(refusal -> answers.put(place, refusal)));
        });
        if (!acknowledgements.isEmpty()) {
            wake(); // Released records are available to other members.
        }
        scheduleExpiry();
        return Future.join(all).map(done -> answers);
    }

    private Future<Optional<OperationError>> acknowledge(
            HostedSharePartition share, String memberId, List<Acknowledgement> said) {
        Future<Optional<OperationError>> kept = share.acknowledge(memberId, said, config());
        scheduleCheck(share.expire());
        return kept;
    }

    /** A receipt is valid at the next leader too. The locks of a member have ended with its session. */
    private Future<Optional<OperationError>> acknowledgeAfterLoad(
            PartitionId place, String memberId, List<Acknowledgement> said) {
        if (!LockOwners.isRequest(memberId)) {
            return Future.succeededFuture(Optional.of(new OperationError(
                    Reason.INVALID_RECORD_STATE,
                    "This broker has just become the partition leader, so no records are acquired.")));
        }
        return partitions
                .loaded(place)
                .compose(loaded -> loaded.fold(
                        share -> acknowledge(share, memberId, said).andThen(done -> wake()),
                        error -> Future.succeededFuture(Optional.of(
                                error.reason() == Reason.GROUP_ID_NOT_FOUND ? partitions.loading(place) : error))));
    }

    /** Retries all waiting fetches. */
    void wake() {
        List.copyOf(waiting).forEach(DelayedShareFetch::tryComplete);
        List.copyOf(watches).forEach(RecordWatch::recheck);
    }

    /** See {@link DelayedShareFetch#resumeWatching}. */
    void resumeWatching() {
        List.copyOf(waiting).forEach(DelayedShareFetch::resumeWatching);
        List.copyOf(watches).forEach(RecordWatch::recheck);
    }

    /** See {@link RecordWatch}. */
    Future<Void> watch(List<PartitionId> watched, int maxWaitMs) {
        RecordWatch watch = new RecordWatch(this, watched);
        watches.add(watch);
        return watch.begin(maxWaitMs).andThen(done -> watches.remove(watch));
    }

    void park(DelayedShareFetch fetching) {
        waiting.add(fetching);
    }

    void unpark(DelayedShareFetch fetching) {
        waiting.remove(fetching);
    }

    /** Schedules a check for the next acquisition lock or backoff that expires. */
    void scheduleExpiry() {
        if (timer < 0) {
            partitions.served().forEach(this::recheck);
        }
    }

    /** Rechecks a partition whose locks or backoffs have changed outside a request. */
    void recheck(HostedSharePartition share) {
        scheduleCheck(share.expire());
    }

    void scheduleCheck(OptionalLong ms) {
        long atMs = ms.orElse(Long.MAX_VALUE / 2) + services.clock().nowNanos() / 1_000_000;
        if (ms.isEmpty() || (timer >= 0 && timerAtMs <= atMs)) {
            return;
        }
        services.vertx().cancelTimer(timer);
        timerAtMs = atMs;
        timer = services.vertx().setTimer(ms.getAsLong(), due -> {
            timer = -1;
            scheduleExpiry();
            wake();
            notifyIdle();
        });
    }

    /** Frees an idle group. Cancels the lock timer, which would otherwise keep it on the heap until it fires. */
    void retire() {
        services.vertx().cancelTimer(timer);
        timer = -1;
        partitions.stop(new OperationError(Reason.NOT_LEADER, "The idle share group was unloaded. Retry the request."));
        heap.release();
    }

    /** Stops serving the group and ends its pending requests. */
    void stop(OperationError why) {
        services.vertx().cancelTimer(timer);
        List.copyOf(waiting).forEach(DelayedShareFetch::end);
        List.copyOf(watches).forEach(RecordWatch::end);
        partitions.stop(why);
        sessions.clear();
        deadLetterState.stop();
        heap.release();
    }
}
