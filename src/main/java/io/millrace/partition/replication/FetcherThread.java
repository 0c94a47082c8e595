package io.millrace.partition.replication;

import io.millrace.common.PartitionId;
import io.millrace.partition.FollowerListener;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.role.FollowerPosition;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the fetchers for some of the leaders, and assigns each of their partitions to its fetcher.
 *
 * <p>Thread-safe because partition owners only mark partitions as dirty in a concurrent set; everything else runs on
 * its own context. A mark is cleared before the position is read, so no change is missed when several are coalesced.
 * Bounded by the broker's partition count.
 */
final class FetcherThread implements FollowerListener {
    private final ReplicaFetchers.Shared shared;
    private final IntPredicate fetchesFrom;
    private final Context context;

    private final Set<HostedPartition> dirty = ConcurrentHashMap.newKeySet();

    /** The same partitions. Iterating over the set would take as long as it was ever large. */
    private final Queue<HostedPartition> dirtyQueue = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Map<Integer, ReplicaFetcher> fetchers = new HashMap<>();
    private final Map<PartitionId, Assignment> assignments = new HashMap<>();
    private boolean stopped;

    /** The fetcher that a partition is assigned to. */
    private record Assignment(HostedPartition hosted, ReplicaFetcher fetcher) {}

    FetcherThread(ReplicaFetchers.Shared shared, Context context, IntPredicate fetchesFrom) {
        this.shared = shared;
        this.fetchesFrom = fetchesFrom;
        this.context = context;
    }

    @Override
    public void onPositionChanged(HostedPartition partition) {
        if (dirty.add(partition)) {
            dirtyQueue.add(partition);
        }
        if (scheduled.compareAndSet(false, true)) {
            context.runOnContext(ignored -> processChanges());
        }
    }

    private void processChanges() {
        scheduled.set(false);
        if (stopped) {
            return;
        }
        Set<ReplicaFetcher> touched = new LinkedHashSet<>();
        for (HostedPartition partition = dirtyQueue.poll(); partition != null; partition = dirtyQueue.poll()) {
            dirty.remove(partition);
            assign(partition, touched);
        }
        touched.forEach(ReplicaFetcher::maybeSendRequests);
    }

    private void assign(HostedPartition partition, Set<ReplicaFetcher> touched) {
        PartitionId key =
                new PartitionId(partition.topicId(), partition.topicPartition().partition());
        FollowerPosition position = partition.followerPosition();
        Assignment before = assignments.get(key);
        if (!position.following() || !fetchesFrom.test(position.leader())) {
            if (before != null && before.hosted() == partition) {
                unassign(key, before, touched);
            }
            return;
        }
        ReplicaFetcher fetcher = fetchers.computeIfAbsent(position.leader(), this::fetcherFor);
        if (before != null && before.fetcher() != fetcher) {
            unassign(key, before, touched);
        }
        assignments.put(key, new Assignment(partition, fetcher));
        fetcher.update(key, partition);
        touched.add(fetcher);
    }

    private void unassign(PartitionId key, Assignment before, Set<ReplicaFetcher> touched) {
        assignments.remove(key);
        before.fetcher().remove(key);
        touched.add(before.fetcher());
    }

    private ReplicaFetcher fetcherFor(int leaderId) {
        return new ReplicaFetcher(leaderId, shared, context);
    }

    /** Abandons the in-flight requests to a broker that left the cluster. */
    void onBrokerLost(int lostNodeId) {
        context.runOnContext(ignored -> {
            @Nullable ReplicaFetcher fetcher = fetchers.get(lostNodeId);
            if (fetcher != null) {
                fetcher.onLeaderLost();
            }
        });
    }

    /** Stops fetching. Responses already received are still applied. */
    Future<Void> stop() {
        return Future.future(promise -> context.runOnContext(ignored -> {
            stopped = true;
            fetchers.values().forEach(ReplicaFetcher::close);
            promise.complete();
        }));
    }
}
