package io.millrace.feature.queues.partition;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.common.PartitionId;
import io.millrace.common.config.group.ShareConfig;
import io.millrace.coordinator.runtime.ShardHash;
import io.millrace.feature.queues.coordinator.KeyOrderingStats;
import io.millrace.feature.queues.coordinator.ShareCounts;
import io.millrace.feature.queues.request.SessionlessShareRequest;
import io.millrace.feature.queues.request.ShareFetchParams;
import io.millrace.feature.queues.request.ShareReply;
import io.millrace.feature.queues.request.ShareRequest;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The entry point for share consumer requests to the partitions that this broker leads. Thread-safe: all work for a
 * group runs on one verticle.
 */
public final class ShareService implements SessionlessShareService {
    private final Vertx vertx;
    private final ShareSettings settings;
    private final List<Owner> owners;

    /** A verticle and its context. */
    private record Owner(ShareVerticle verticle, Context context) {}

    private ShareService(Vertx vertx, ShareSettings settings, List<Owner> owners) {
        this.vertx = vertx;
        this.settings = settings;
        this.owners = List.copyOf(owners);
    }

    /**
     * Deploys the verticles that own the groups.
     *
     * @param maxSessions the maximum number of share sessions on this broker
     */
    public static Future<ShareService> start(ShareServices services, int instances, int maxSessions) {
        AtomicInteger sessions = new AtomicInteger();
        List<Owner> owners = new ArrayList<>();
        Future<Void> started = Future.succeededFuture();
        for (int i = 0; i < instances; i++) {
            ShareVerticle verticle = new ShareVerticle(services, sessions, maxSessions);
            started = started.compose(before -> services.vertx().deployVerticle(verticle))
                    .compose(id -> verticle.ownContext())
                    .map(context -> {
                        owners.add(new Owner(verticle, context));
                        return null;
                    });
        }
        return started.map(done -> new ShareService(services.vertx(), services.settings(), owners));
    }

    /** Returns the group's effective config. */
    public ShareConfig configOf(String groupId) {
        return settings.of(groupId);
    }

    private Owner ownerOf(String groupId) {
        return owners.get(ShardHash.partitionOf(groupId, owners.size()));
    }

    /**
     * Applies the consumer's acknowledgements and acquires new records. The caller must close the records in the reply.
     */
    public Future<Outcome<ShareReply>> fetch(ShareRequest request, ShareFetchParams wishes) {
        return submit(request, wishes, true);
    }

    /** Applies the consumer's acknowledgements. */
    public Future<Outcome<ShareReply>> acknowledge(ShareRequest request) {
        return submit(request, ShareFetchParams.NOTHING, false);
    }

    @Override
    public Future<ShareReply> fetchSessionless(SessionlessShareRequest fetchSessionless, ShareFetchParams wishes) {
        return onOwner(fetchSessionless.groupId(), verticle -> verticle.fetchSessionless(fetchSessionless, wishes));
    }

    @Override
    public Future<Outcome<Long>> redrive(String groupId, PartitionId place, List<Long> offsets, int times) {
        return onOwner(groupId, verticle -> verticle.redrive(groupId, place, offsets, times));
    }

    @Override
    public Future<Outcome<Long>> releaseAll(
            String groupId, PartitionId place, boolean endsDelays, boolean validateOnly) {
        return onOwner(
                        groupId,
                        verticle ->
                                verticle.ifStarted(groupId, place, share -> share.releaseAll(endsDelays, validateOnly)))
                .map(outcome -> outcome.map(released -> released.orElse(0L)));
    }

    /** Releases the group's records in the selected partitions that this broker leads, and returns their number. */
    public Future<Long> expireLocks(String groupId, Predicate<PartitionId> selected) {
        return report(groupId)
                .compose(partitions -> Future.all(partitions.stream()
                        .map(SharePartitionStatus::partitionId)
                        .filter(selected)
                        .map(partition -> releaseAll(groupId, partition, true, false)
                                .map(released -> released.fold(count -> count, moved -> 0L)))
                        .toList()))
                .map(counts -> counts.<Long>list().stream().reduce(0L, Long::sum));
    }

    @Override
    public Future<List<SharePartitionStatus>> report(String groupId) {
        return onOwner(groupId, verticle -> Future.succeededFuture(verticle.report(groupId)));
    }

    @Override
    public Future<Optional<OperationError>> skip(
            String groupId, PartitionId partition, Set<Long> offsets, boolean validateOnly) {
        return onOwner(groupId, verticle -> verticle.skip(groupId, partition, offsets, validateOnly));
    }

    /** Returns the look-ahead of a partition, if it is ordered by key and active on this broker. */
    public Future<Optional<KeyOrderingStats>> orderingStats(String groupId, PartitionId partition) {
        return onOwner(groupId, verticle -> Future.succeededFuture(verticle.orderingStats(groupId, partition)));
    }

    /**
     * Returns the counts of a partition that this broker leads, or empty if the group has not started consuming it.
     *
     * @param loads whether to load the partition. Otherwise the result is also empty if it is not in use
     */
    Future<Outcome<Optional<LeaderCounts.Report>>> counts(String groupId, PartitionId partition, boolean loads) {
        return onOwner(groupId, verticle -> verticle.counts(groupId, partition, loads));
    }

    Future<Outcome<ShareCounts>> countsBeforeStart(String groupId, PartitionId partition) {
        return onOwner(groupId, verticle -> verticle.countsBeforeStart(partition));
    }

    Future<Outcome<Boolean>> dismiss(String groupId, PartitionId partition, List<LeaderCounts.Failure> failures) {
        return onOwner(groupId, verticle -> verticle.ifStarted(groupId, partition, share -> share.dismiss(failures)))
                .map(outcome -> outcome.map(Optional::isPresent));
    }

    @Override
    public void leave(String groupId, String memberId) {
        Owner owner = ownerOf(groupId);
        owner.context().runOnContext(ignored -> owner.verticle().close(groupId, memberId));
    }

    private Future<Outcome<ShareReply>> submit(ShareRequest request, ShareFetchParams wishes, boolean mayOpen) {
        return onOwner(request.groupId(), verticle -> verticle.handle(request, wishes, mayOpen));
    }

    /** Runs an action on the group's verticle, and completes on the caller's context. */
    private <T> Future<T> onOwner(String groupId, Function<ShareVerticle, Future<T>> action) {
        Promise<T> reply = ((ContextInternal) vertx.getOrCreateContext()).promise();
        Owner owner = ownerOf(groupId);
        owner.context().runOnContext(ignored -> action.apply(owner.verticle()).onComplete(reply));
        return reply.future();
    }

    /** Called when the connection that opened a session closes. Releases the session's records. */
    public void onDisconnect(ShareRequest beginning) {
        Owner owner = ownerOf(beginning.groupId());
        owner.context().runOnContext(ignored -> owner.verticle().onDisconnect(beginning));
    }
}
