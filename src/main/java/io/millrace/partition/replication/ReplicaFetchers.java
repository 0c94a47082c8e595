package io.millrace.partition.replication;

import io.millrace.common.Clock;
import io.millrace.partition.FollowerListener;
import io.millrace.partition.HostedPartition;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Fetches the partitions that this broker follows. Each leader is always fetched from by the same thread. Thread-safe. */
public final class ReplicaFetchers implements FollowerListener {
    /** The fraction of the maximum heap size by which all fetch windows together may grow. */
    private static final int WINDOW_MEMORY_DIVISOR = 8;

    private final List<FetcherThread> threads;
    /** The thread that was last assigned to fetch a partition, if there are several. An entry is changed only by the partition's owner. */
    private final Map<HostedPartition, FetcherThread> assigned = new ConcurrentHashMap<>();

    /** What the fetchers of a broker share. */
    record Shared(
            int nodeId,
            LongSupplier brokerEpoch,
            Vertx vertx,
            Clock clock,
            ReplicaTransport transport,
            Runnable wakeOwners,
            ReplicationThrottle throttle,
            Semaphore windowMemory) {}

    /**
     * Creates the fetchers of one broker, which fetch the partitions that this object is notified of from then on.
     *
     * @param brokerEpoch supplies this broker's current epoch
     * @param contexts one for each thread
     * @param wakeOwners wakes the partition owners to process their queues
     */
    public ReplicaFetchers(
            int nodeId,
            LongSupplier brokerEpoch,
            Vertx vertx,
            List<? extends Context> contexts,
            Clock clock,
            ReplicaTransport transport,
            Runnable wakeOwners,
            ReplicationThrottle throttle) {
        int windowBytes = (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / WINDOW_MEMORY_DIVISOR);
        Shared shared = new Shared(
                nodeId, brokerEpoch, vertx, clock, transport, wakeOwners, throttle, new Semaphore(windowBytes));
        this.threads = IntStream.range(0, contexts.size())
                .mapToObj(
                        index -> new FetcherThread(shared, contexts.get(index), leaderId -> indexOf(leaderId) == index))
                .toList();
    }

    private int indexOf(int leaderId) {
        return Math.floorMod(leaderId, threads.size());
    }

    @Override
    public void onPositionChanged(HostedPartition partition) {
        if (threads.size() == 1) {
            threads.get(0).onPositionChanged(partition);
            return;
        }
        var position = partition.followerPosition();
        FetcherThread next = position.following() ? threads.get(indexOf(position.leader())) : null;
        FetcherThread previous = next == null ? assigned.remove(partition) : assigned.put(partition, next);
        if (previous != null && previous != next) {
            previous.onPositionChanged(partition);
        }
        if (next != null) {
            next.onPositionChanged(partition);
        }
    }

    /** Abandons the in-flight requests to a broker that left the cluster. */
    public void onBrokerLost(int nodeId) {
        threads.get(indexOf(nodeId)).onBrokerLost(nodeId);
    }

    /** Stops fetching. Responses already received are still applied. */
    public Future<Void> stop() {
        return Future.join(threads.stream().map(FetcherThread::stop).toList()).mapEmpty();
    }
}
