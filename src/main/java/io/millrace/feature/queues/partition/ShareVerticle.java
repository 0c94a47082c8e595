package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.feature.queues.coordinator.KeyOrderingStats;
import io.millrace.feature.queues.coordinator.LockOwners;
import io.millrace.feature.queues.coordinator.ShareCommand;
import io.millrace.feature.queues.coordinator.ShareCounts;
import io.millrace.feature.queues.coordinator.ShareKey;
import io.millrace.feature.queues.coordinator.ShareState;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.request.ShareFetchResult;
import io.millrace.feature.queues.request.ShareReply;
import io.millrace.feature.queues.request.ShareRequest;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Owns a subset of the share groups on this broker. Their state changes only on this verticle's context. The {@link
 * #sessions} counter is shared by all instances and is atomic.
 */
final class ShareVerticle extends VerticleBase {
    private static final long MAX_REJECTION_DELAY_MS = 1_000;

    private final ShareServices services;
    private final AtomicInteger sessions;
    private final int maxSessions;
    private final Map<String, HostedShareGroup> hosts = new HashMap<>();
    private final Promise<Context> started = Promise.promise();

    ShareVerticle(ShareServices services, AtomicInteger sessions, int maxSessions) {
        this.services = services;
        this.sessions = sessions;
        this.maxSessions = maxSessions;
    }

    @Override
    public Future<?> start() {
        started.complete(context);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        OperationError stopping =
                new OperationError(Reason.SHUTTING_DOWN, "This broker is shutting down. Retry on the new leader.");
        hosts.values().forEach(host -> host.stop(stopping));
        hosts.clear();
        return Future.succeededFuture();
    }

    /** Completes with the context once this verticle has started. */
    Future<Context> ownContext() {
        return started.future();
    }

    /** Handles a request. Must be called on this verticle's context. */
    Future<Outcome<ShareReply>> handle(ShareRequest request, ShareFetchParams wishes, boolean mayOpen) {
        HostedShareGroup host = host(request.groupId());
        Optional<OperationError> refusal = admit(host, request, mayOpen);
        if (refusal.isPresent()) {
            forgetIfIdle(host);
            return rejectAfterWait(refusal.get(), wishes);
        }
        boolean last = request.sessionEpoch() == ShareRequest.FINAL;
        List<PartitionId> places = last || !mayOpen
                ? List.of()
                : host.session(request.memberId())
                        .map(ShareSession::rotatedPartitions)
                        .orElse(List.of());
        ShareReadAuthorizer right = ShareReadAuthorizer.of(request.caller(), services.access(), services.cluster());
        Future<Map<PartitionId, Optional<OperationError>>> acknowledged =
                host.acknowledge(request.memberId(), right, request.acknowledgements());
        Future<List<ShareFetchResult>> fetched =
                new DelayedShareFetch(host, request.memberId(), right, places, wishes).begin();
        host.updateHeapUsage();
        return acknowledged.compose(answers -> fetched.map(records -> {
            host.updateHeapUsage();
            if (last) {
                close(request.groupId(), request.memberId());
            }
            return Outcome.done(new ShareReply(host.config().lockMs(), answers, records));
        }));
    }

    /** Applies the acknowledgements of a sessionless request and acquires records from the partitions that it lists. */
    Future<ShareReply> fetchSessionless(SessionlessShareRequest fetchSessionless, ShareFetchParams wishes) {
        HostedShareGroup host = host(fetchSessionless.groupId());
        if (!fetchSessionless.client().isEmpty()) {
            host.deadLetterState()
                    .remember(LockOwners.consumerOf(fetchSessionless.memberId()), fetchSessionless.client());
        }
        host.linger();
        if (wishes.onlyWaits()) {
            return host.watch(fetchSessionless.partitions(), wishes.maxWaitMs())
                    .map(done -> new ShareReply(host.config().lockMs(), Map.of(), List.of()));
        }
        ShareReadAuthorizer right = ShareReadAuthorizer.ALREADY_AUTHORIZED;
        var acknowledged = host.acknowledge(fetchSessionless.memberId(), right, fetchSessionless.acknowledgements());
        var fetched = new DelayedShareFetch(
                        host, fetchSessionless.memberId(), right, fetchSessionless.partitions(), wishes)
                .begin()
                .map(records ->
                        records.isEmpty() && wishes.any() ? host.obstacles(fetchSessionless.partitions()) : records);
        return acknowledged
                .compose(answers -> fetched.map(records ->
                        new ShareReply(fetchSessionless.lockMs(host.config().lockMs()), answers, records)))
                .onComplete(done -> host.updateHeapUsage());
    }

    List<SharePartitionStatus> report(String groupId) {
        HostedShareGroup host = hosts.get(groupId);
        return host == null ? List.of() : host.report();
    }

    /** Makes completed records available to the group again. Returns the log start offset. */
    Future<Outcome<Long>> redrive(String groupId, PartitionId place, List<Long> offsets, int times) {
        HostedShareGroup host = host(groupId);
        host.linger();
        return host.loaded(place)
                .compose(found -> found instanceof Outcome.Done<HostedSharePartition> done
                        ? done.value().redrive(offsets, times)
                        : Future.succeededFuture(new Outcome.Refused<Long>(found.error())))
                .onSuccess(done -> {
                    host.updateHeapUsage();
                    host.wake();
                });
    }

    /** See {@link SessionlessShareService#skip}. */
    Future<Optional<OperationError>> skip(
            String groupId, PartitionId partition, Set<Long> offsets, boolean validateOnly) {
        HostedShareGroup host = host(groupId);
        host.linger();
        return host.loaded(partition)
                .compose(found -> found.fold(
                        share -> share.skip(offsets, validateOnly),
                        error -> Future.succeededFuture(Optional.of(error))))
                .onSuccess(done -> host.wake());
    }

    Optional<KeyOrderingStats> orderingStats(String groupId, PartitionId partition) {
        return served(groupId, partition).flatMap(share -> share.fetcher().orderingStats());
    }

    private Optional<HostedSharePartition> served(String groupId, PartitionId partition) {
        return Optional.ofNullable(hosts.get(groupId)).flatMap(host -> host.served(partition));
    }

    /** See {@link ShareService#counts}. */
    Future<Outcome<Optional<LeaderCounts.Report>>> counts(String groupId, PartitionId partition, boolean loads) {
        if (!loads) {
            return Future.succeededFuture(
                    Outcome.done(served(groupId, partition).map(HostedSharePartition::counts)));
        }
        return ifStarted(groupId, partition, HostedSharePartition::currentCounts);
    }

    /** Loads a partition for an action. The result is empty if the group has not started to consume it. */
    <T> Future<Outcome<Optional<T>>> ifStarted(
            String groupId, PartitionId partition, Function<HostedSharePartition, Future<Outcome<T>>> action) {
        ShareKey key = new ShareKey(groupId, partition.topicId(), partition.partition());
        return services.states()
                .send(new ShareCommand.Read(key, ShareCommand.ANY_EPOCH))
                .compose(stored -> {
                    boolean notStarted = stored.fold(
                            state -> state.startOffset() == ShareState.UNSET,
                            error -> error.reason() == Reason.INVALID_REQUEST);
                    return notStarted || stored instanceof Outcome.Refused<ShareState>
                            ? Future.succeededFuture(notStarted ? Outcome.done(Optional.empty()) : stored.propagate())
                            : whenLoaded(host(groupId), partition, action);
                });
    }

    private static <T> Future<Outcome<Optional<T>>> whenLoaded(
            HostedShareGroup host, PartitionId partition, Function<HostedSharePartition, Future<Outcome<T>>> action) {
        host.linger();
        return host.loaded(partition)
                .compose(found -> found.fold(
                        share -> action.apply(share).map(result -> result.map(Optional::of)),
                        error -> Future.succeededFuture(new Outcome.Refused<>(error))));
    }

    /** See {@link LeaderCounts#beforeStart}. */
    Future<Outcome<ShareCounts>> countsBeforeStart(PartitionId partition) {
        return WaitingJobs.count(services, partition, ShareCounts.startingAt(0), List.of(), true)
                .map(Outcome::done);
    }

    private HostedShareGroup host(String groupId) {
        return hosts.computeIfAbsent(groupId, id -> new HostedShareGroup(id, services, this::forgetIfIdle));
    }

    /**
     * Delays a session limit error by the fetch's maximum wait, because the client would otherwise retry immediately. The delay is
     * limited, because nothing ends it when a session becomes free.
     */
    private Future<Outcome<ShareReply>> rejectAfterWait(OperationError operationError, ShareFetchParams wishes) {
        Outcome<ShareReply> answer = new Outcome.Refused<>(operationError);
        if (operationError.reason() != Reason.SHARE_SESSION_LIMIT_REACHED || wishes.maxWaitMs() <= 0) {
            return Future.succeededFuture(answer);
        }
        Promise<Outcome<ShareReply>> later = Promise.promise();
        vertx.setTimer(Math.min(wishes.maxWaitMs(), MAX_REJECTION_DELAY_MS), due -> later.complete(answer));
        return later.future();
    }

    private Optional<OperationError> admit(HostedShareGroup host, ShareRequest request, boolean mayOpen) {
        String who = "member " + request.memberId() + " of group " + request.groupId();
        if (request.sessionEpoch() == ShareRequest.INITIAL) {
            return mayOpen
                    ? open(host, request, who)
                    : error(
                            Reason.INVALID_SHARE_SESSION_EPOCH,
                            "A ShareAcknowledge request cannot open a share session (" + who + ").");
        }
        Optional<ShareSession> session = host.session(request.memberId());
        if (session.isEmpty()) {
            return error(Reason.SHARE_SESSION_NOT_FOUND, "No share session found for " + who + ". Open a new session.");
        }
        if (request.sessionEpoch() != ShareRequest.FINAL) {
            Optional<OperationError> full = host.admit(request);
            if (full.isPresent()) {
                return full;
            }
            if (!session.get().tryAdvanceEpoch(request.sessionEpoch())) {
                return error(
                        Reason.INVALID_SHARE_SESSION_EPOCH,
                        "Share session epoch " + request.sessionEpoch() + " is invalid for " + who
                                + ". Open a new session.");
            }
            session.get().update(request, services.cluster().image());
        }
        return Optional.empty();
    }

    private Optional<OperationError> open(HostedShareGroup host, ShareRequest request, String who) {
        if (!request.acknowledgements().isEmpty()) {
            return error(
                    Reason.INVALID_REQUEST,
                    "A request that opens a share session cannot contain acknowledgements (" + who + ").");
        }
        Optional<OperationError> full = host.admit(request);
        if (full.isPresent()) {
            return full;
        }
        if (host.session(request.memberId()).isEmpty()) {
            if (sessions.incrementAndGet() > maxSessions) {
                sessions.decrementAndGet();
                return error(
                        Reason.SHARE_SESSION_LIMIT_REACHED,
                        "This broker has reached its limit of " + maxSessions
                                + " share sessions (group.share.max.share.sessions).");
            }
        }
        ShareSession session = new ShareSession(request.connection());
        session.update(request, services.cluster().image());
        host.open(request.memberId(), request.client(), session);
        return Optional.empty();
    }

    private static Optional<OperationError> error(Reason reason, String message) {
        return Optional.of(new OperationError(reason, message));
    }

    /** Closes the session that the request opened, unless the member has opened a new one on another connection. */
    void onDisconnect(ShareRequest beginning) {
        HostedShareGroup host = hosts.get(beginning.groupId());
        boolean stillItsOwn = host != null
                && host.session(beginning.memberId())
                        .filter(session -> session.connection().equals(beginning.connection()))
                        .isPresent();
        if (stillItsOwn) {
            close(beginning.groupId(), beginning.memberId());
        }
    }

    /** Closes the session of a member that has left. */
    void close(String groupId, String memberId) {
        HostedShareGroup host = hosts.get(groupId);
        if (host != null) {
            if (host.close(memberId)) {
                sessions.decrementAndGet();
            }
            forgetIfIdle(host);
        }
    }

    /**
     * Discards an idle group only after its state is persisted, because the next {@link HostedShareGroup} reloads that state.
     */
    private void forgetIfIdle(HostedShareGroup host) {
        if (!host.isIdle()) {
            host.updateHeapUsage();
        } else if (host.isFlushed()) {
            hosts.remove(host.groupId(), host);
            host.retire();
        } else {
            // The state can change again during the write, for example when a DLQ write completes.
            host.whenPersisted().onComplete(done -> context.runOnContext(later -> forgetIfIdle(host)));
        }
    }
}
