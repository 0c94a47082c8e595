package io.millrace.http.server;

import io.millrace.common.text.Amounts;
import io.millrace.http.HealthCheck;
import io.millrace.metadata.BrokerRegistration;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.service.BrokerDataCheck;
import io.millrace.metadata.service.BrokerDataCheck.Departure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The two checks that pace a rolling restart: whether this broker has caught up since it started, and whether the other
 * brokers can do without it. Their requests are unauthenticated, so the results name no topics, and the partitions are
 * scanned at most once per metadata image. Thread-safe because its state is immutable values in volatile
 * fields.
 *
 * <p>Both checks ignore replicas that a reassignment is adding, since a restart does not depend on them.
 */
public final class RestartChecks {
    static final String IN_SYNC = "in sync";
    private static final String SAFE_TO_STOP = "safe to stop";
    private static final String STORED_DATA = "stored data";

    private final int nodeId;
    private final Supplier<ClusterImage> images;
    private final ToIntFunction<TopicRegistration> minInsyncReplicas;
    private final BrokerDataCheck dataCheck;
    private final AtomicReference<@Nullable Future<HealthCheck>> runningDataCheck = new AtomicReference<>();
    private volatile @Nullable Scan latest;
    private volatile boolean caughtUp;

    /**
     * @param behind the number of partitions whose ISR this broker has to join
     * @param needed the number of under-replicated partitions whose ISR contains this broker
     * @param unreplicated the number of partitions whose only in-sync replica is on this broker
     * @param blocksWrites whether a replicated partition needs this broker for its {@code min.insync.replicas}
     */
    private record Scan(long imageVersion, int behind, int needed, int unreplicated, boolean blocksWrites) {}

    public RestartChecks(
            int nodeId,
            Supplier<ClusterImage> images,
            ToIntFunction<TopicRegistration> minInsyncReplicas,
            BrokerDataCheck dataCheck) {
        this.nodeId = nodeId;
        this.images = images;
        this.minInsyncReplicas = minInsyncReplicas;
        this.dataCheck = dataCheck;
    }

    /**
     * Passes from the first time that it finds this broker in the ISR of all its partitions. It does not fail again,
     * because overload can put every broker out of some ISR, and a load balancer would then have no broker left.
     */
    HealthCheck inSync() {
        if (!caughtUp) {
            ClusterImage image = images.get();
            if (!isActive(image)) {
                return HealthCheck.unhealthy(IN_SYNC, "this broker is not active yet");
            }
            int behind = scan(image).behind();
            if (behind > 0) {
                return HealthCheck.unhealthy(
                        IN_SYNC, "this broker is not yet in the ISR of " + Amounts.count(behind, "partition"));
            }
            caughtUp = true;
        }
        return HealthCheck.healthy(IN_SYNC, "this broker has caught up since it started");
    }

    /** Fails while stopping this broker would add to the effect of another broker that is down or behind. */
    HealthCheck safeToStop() {
        ClusterImage image = images.get();
        int needed = scan(image).needed();
        if (needed > 0) {
            return HealthCheck.unhealthy(
                    SAFE_TO_STOP,
                    "this broker is in the ISR of " + Amounts.count(needed, "under-replicated partition"));
        }
        int brokers = image.voters().size();
        long active = image.brokers().values().stream()
                .filter(BrokerRegistration::active)
                .count();
        if (isActive(image) && active < brokers && active - 1 <= brokers / 2) {
            return HealthCheck.unhealthy(
                    SAFE_TO_STOP,
                    "the metadata quorum needs this broker, because only %s of %s brokers are active"
                            .formatted(active, brokers));
        }
        int unreplicated = scan(image).unreplicated();
        String onlyReplicas = "has the only replica of some partitions";
        BrokerRegistration own = image.brokers().get(nodeId);
        if (unreplicated > 0 && own != null && own.draining()) {
            return HealthCheck.unhealthy(SAFE_TO_STOP, "this broker is draining and still " + onlyReplicas);
        }
        return HealthCheck.healthy(
                SAFE_TO_STOP,
                "no other broker that shares its work is down or behind"
                        + (unreplicated > 0 ? ", but this broker " + onlyReplicas : "")
                        + (scan(image).blocksWrites()
                                ? "; while it is down, some partitions are below min.insync.replicas and reject acks=all writes"
                                : ""));
    }

    /**
     * Fails unless other brokers confirm their copies of what this broker stores outside of partitions. Concurrent
     * requests share one check, so the future may complete on another context.
     */
    Future<HealthCheck> storedData() {
        Promise<HealthCheck> result = Promise.promise();
        Future<HealthCheck> running = runningDataCheck.compareAndExchange(null, result.future());
        if (running != null) {
            return running;
        }
        dataCheck.obstacles(nodeId, Departure.STOP).map(this::storedData).onComplete(checked -> {
            runningDataCheck.set(null);
            result.handle(checked);
        });
        return result.future();
    }

    private HealthCheck storedData(List<String> obstacles) {
        return obstacles.isEmpty()
                ? HealthCheck.healthy(STORED_DATA, "no other broker is waiting for files from this broker")
                : HealthCheck.unhealthy(
                        STORED_DATA,
                        "other brokers have not confirmed their copies of this broker's files: see /admin/brokers/"
                                + nodeId + "/drain. If you stop it anyway, keep its disks");
    }

    private boolean isActive(ClusterImage image) {
        BrokerRegistration own = image.brokers().get(nodeId);
        return own != null && own.active();
    }

    private Scan scan(ClusterImage image) {
        Scan known = latest;
        if (known != null && known.imageVersion() == image.version()) {
            return known;
        }
        int behind = 0;
        int needed = 0;
        int unreplicated = 0;
        boolean blocksWrites = false;
        for (TopicRegistration topic : image.topicsById().values()) {
            for (PartitionRegistration partition : topic.partitions()) {
                if (partition.isr().contains(nodeId)) {
                    needed += partition.replicas().stream().anyMatch(node -> isMissing(node, partition)) ? 1 : 0;
                    unreplicated += partition.isr().size() == 1 ? 1 : 0;
                    blocksWrites |=
                            partition.isr().size() > 1 && partition.isr().size() <= minInsyncReplicas.applyAsInt(topic);
                } else if (partition.hasLeader() && partition.replicas().contains(nodeId)) {
                    // Without a leader there is nothing to catch up with, and the wait could block the leader's repair.
                    behind += isMissing(nodeId, partition) ? 1 : 0;
                }
            }
        }
        Scan scan = new Scan(image.version(), behind, needed, unreplicated, blocksWrites);
        latest = scan;
        return scan;
    }

    private static boolean isMissing(int replica, PartitionRegistration partition) {
        return !partition.isr().contains(replica) && !partition.adding().contains(replica);
    }
}
