package io.millrace.server.member;

import io.millrace.common.Clock;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.broker.Membership;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes this broker from its cluster when a hung disk prevents it from applying metadata. Otherwise, for as long as
 * the disk hangs, it would return stale leaders, accept no changes from clients and, as the controller, elect no
 * leaders. The broker stays if the others would have no majority without it.
 *
 * <p>Confined to the disk monitoring thread.
 */
public final class MetadataStallWatchdog {
    private static final Logger log = LoggerFactory.getLogger(MetadataStallWatchdog.class);

    static final long STALL_TIMEOUT_MS = 10_000;

    private final Membership membership;
    private final ClusterView cluster;
    private final Clock clock;
    private final Consumer<String> leave;
    private long stalledAtVersion = -1;
    private long stalledSinceMs;
    private boolean hasLeft;

    /** @param leave leaves the cluster and restarts the broker; takes the reason as a sentence fragment */
    public MetadataStallWatchdog(Membership membership, ClusterView cluster, Clock clock, Consumer<String> leave) {
        this.membership = membership;
        this.cluster = cluster;
        this.clock = clock;
        this.leave = leave;
    }

    /** Must be called repeatedly while a disk hangs. */
    public void onDiskStall() {
        long acted = cluster.image().version();
        ClusterImage newest = cluster.newestImage();
        if (hasLeft || acted == newest.version()) {
            return;
        }
        if (acted != stalledAtVersion) {
            stalledAtVersion = acted;
            stalledSinceMs = clock.monotonicMs();
        } else if (clock.monotonicMs() - stalledSinceMs >= STALL_TIMEOUT_MS && othersAreAMajority(newest)) {
            hasLeft = true;
            log.error("Disk I/O is stalled. Check the disks in log.dirs and the kernel log for hung I/O");
            leave.accept("stalled disk I/O prevents it from applying metadata, and other brokers can take over its"
                    + " partitions");
        }
    }

    private boolean othersAreAMajority(ClusterImage image) {
        return MajorityMonitor.reachableCount(membership, image) - 1
                > image.voters().size() / 2;
    }
}
