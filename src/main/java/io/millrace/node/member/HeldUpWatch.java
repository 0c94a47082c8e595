package io.millrace.node.member;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.ClusterView;
import io.millrace.cluster.Membership;
import io.millrace.common.Clock;
import java.util.function.Consumer;

/**
 * Takes this node out of its cluster when a disk that hangs keeps it from acting on the metadata. It would tell clients of old leaders, take
 * none of their changes and, as the controller, elect nobody, for as long as the disk likes. It stays where the others would have no majority
 * without it.
 *
 * <p>Confined to the thread that watches the disks.
 */
public final class HeldUpWatch {
    static final long PATIENCE_MS = 10_000;

    private final Membership membership;
    private final ClusterView cluster;
    private final Clock clock;
    private final Consumer<String> leave;
    private long heldAtVersion = -1;
    private long heldSinceMs;
    private boolean hasLeft;

    /** @param leave ends the membership and has the node start again, for a reason that is a part of a sentence */
    public HeldUpWatch(Membership membership, ClusterView cluster, Clock clock, Consumer<String> leave) {
        this.membership = membership;
        this.cluster = cluster;
        this.clock = clock;
        this.leave = leave;
    }

    /** To be called again and again as long as a disk hangs. */
    public void diskHangs() {
        long acted = cluster.image().version();
        ClusterImage newest = cluster.newestImage();
        if (hasLeft || acted == newest.version()) {
            return;
        }
        if (acted != heldAtVersion) {
            heldAtVersion = acted;
            heldSinceMs = clock.monotonicMs();
        } else if (clock.monotonicMs() - heldSinceMs >= PATIENCE_MS && othersAreAMajority(newest)) {
            hasLeft = true;
            leave.accept("stalled disk I/O prevents it from applying metadata, and other brokers can take over its"
                    + " partitions. Check the disks in log.dirs and the kernel log for hung I/O");
        }
    }

    private boolean othersAreAMajority(ClusterImage image) {
        return MajorityWatch.seen(membership, image) - 1 > image.brokers().size() / 2;
    }
}
