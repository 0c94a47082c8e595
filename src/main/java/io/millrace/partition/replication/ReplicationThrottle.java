package io.millrace.partition.replication;

import io.millrace.common.ByteRateLimiter;
import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.config.EffectiveConfigs;
import io.millrace.metadata.move.MoveRegistration;
import io.millrace.partition.HostedPartition;
import java.util.Map;

/**
 * Throttles replication to the replicas that an operator has marked as throttled, while they are out of sync (KIP-73),
 * so that a reassignment leaves bandwidth for other partitions. In-sync replicas are neither throttled nor counted.
 * The replicas that the balancer is adding have a separate budget, {@code balance.bytes.per.second}, and need no marks.
 *
 * <p>A broker has one instance for the leader side and one for the follower side. Thread-safe: the lock is taken only for
 * replicas that are marked or being moved.
 */
public final class ReplicationThrottle {
    /** This broker's side of the replication. */
    public enum Side {
        LEADER,
        FOLLOWER
    }

    /** The interval at which a throttled fetch is rechecked. */
    static final long RECHECK_INTERVAL_MS = 50;

    private static final long BURST_MS = 1_000;

    private final Side side;
    private final BrokerConfig startup;
    private final ClusterView cluster;
    private final Clock clock;
    private final ByteRateLimiter tokenBucket = new ByteRateLimiter(BURST_MS);
    private final ByteRateLimiter balancerBucket = new ByteRateLimiter(BURST_MS);
    private long knownVersion = Long.MIN_VALUE;

    public ReplicationThrottle(Side side, BrokerConfig startup, ClusterView cluster, Clock clock) {
        this.side = side;
        this.startup = startup;
        this.cluster = cluster;
        this.clock = clock;
    }

    /** Returns whether the replica on {@code followerId} is currently throttled. */
    boolean isThrottled(HostedPartition hosted, int followerId) {
        boolean marked = isMarked(hosted);
        boolean moved = isMovedByBalancer(hosted, followerId);
        if (!marked && !moved) {
            return false;
        }
        synchronized (this) {
            ClusterImage image = refreshRate();
            long nowNanos = clock.nowNanos();
            return ((marked && tokenBucket.isExhausted(nowNanos)) || (moved && balancerBucket.isExhausted(nowNanos)))
                    && !isInSync(image, hosted, followerId);
        }
    }

    /** Records bytes replicated to the replica on {@code followerId}. */
    void recordBytes(HostedPartition hosted, int followerId, int byteCount) {
        if (byteCount > 0 && isMarked(hosted)) {
            consume(tokenBucket, hosted, followerId, byteCount);
        }
        if (byteCount > 0 && isMovedByBalancer(hosted, followerId)) {
            consume(balancerBucket, hosted, followerId, byteCount);
        }
    }

    private void consume(ByteRateLimiter bucket, HostedPartition hosted, int followerId, int byteCount) {
        synchronized (this) {
            if (!isInSync(refreshRate(), hosted, followerId)) {
                bucket.consume(byteCount, clock.nowNanos());
            }
        }
    }

    private boolean isMovedByBalancer(HostedPartition hosted, int followerId) {
        Map<PartitionId, MoveRegistration> inFlight = cluster.image().moves().inFlight();
        if (inFlight.isEmpty()) {
            return false;
        }
        MoveRegistration move = inFlight.get(
                new PartitionId(hosted.topicId(), hosted.topicPartition().partition()));
        return move != null && move.adds(followerId);
    }

    private boolean isMarked(HostedPartition hosted) {
        TopicConfig config = hosted.log().config();
        return (side == Side.LEADER ? config.leaderThrottled() : config.followerThrottled())
                .contains(hosted.topicPartition().partition(), startup.nodeId());
    }

    /** Applies the rates from the current image, and returns that image. */
    private ClusterImage refreshRate() {
        ClusterImage image = cluster.image();
        if (image.version() != knownVersion) {
            knownVersion = image.version();
            BrokerConfig config = EffectiveConfigs.ofBroker(startup, image);
            tokenBucket.setRate(
                    side == Side.LEADER
                            ? config.leaderReplicationThrottledRate()
                            : config.followerReplicationThrottledRate(),
                    clock.nowNanos());
            balancerBucket.setRate(config.balance().bytesPerSecond(), clock.nowNanos());
        }
        return image;
    }

    private static boolean isInSync(ClusterImage image, HostedPartition hosted, int followerId) {
        int partition = hosted.topicPartition().partition();
        return image.topic(hosted.topicId())
                .flatMap(topic -> topic.partition(partition))
                .map(PartitionRegistration::isr)
                .filter(isr -> isr.contains(followerId))
                .isPresent();
    }
}
