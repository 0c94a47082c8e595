package io.millrace.partition.hosting;

import io.millrace.common.PartitionId;
import io.millrace.common.StallCounter;
import io.millrace.common.text.Amounts;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.PartitionOwner;
import io.millrace.partition.waiting.FileIoTracker;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects partition owners that are stalled on disk I/O that neither completes nor fails. Once an owner has stalled for
 * as long as a follower may lag before it leaves the ISR, the broker resigns leadership. The partitions would otherwise
 * be unwritable until the disk responds, if it ever does. A listener is notified of such stalls, and of equally long
 * stalls in opening or deleting logs.
 *
 * <p>Owned by the context that runs {@link #start}. That is a dedicated thread, because any other thread may block on
 * the same disk.
 */
final class DiskStallWatchdog {
    private static final Logger log = LoggerFactory.getLogger(DiskStallWatchdog.class);

    private static final long CHECK_INTERVAL_MS = 500;
    private static final int MIN_CHECKS = 4;

    private final Vertx vertx;
    private final PartitionVerticles verticles;
    private final HostedPartitions hostedPartitions;
    private final long stallTimeoutMs;
    private final int stallTimeoutChecks;
    private final Map<PartitionOwner, StallCounter> stallCounters = new HashMap<>();
    private final FileIoTracker unownedIo = new FileIoTracker();
    private final StallCounter unownedIoStall = new StallCounter();
    private volatile Runnable onStall = () -> {};
    private volatile long timerId = -1;
    private volatile boolean stopped;

    /** @param stallTimeoutMs how long an owner may stall */
    DiskStallWatchdog(
            Vertx vertx, PartitionVerticles verticles, HostedPartitions hostedPartitions, long stallTimeoutMs) {
        this.vertx = vertx;
        this.verticles = verticles;
        this.hostedPartitions = hostedPartitions;
        this.stallTimeoutMs = stallTimeoutMs;
        this.stallTimeoutChecks = (int) Math.max(MIN_CHECKS, stallTimeoutMs / CHECK_INTERVAL_MS);
    }

    /**
     * Schedules each check after the previous one. A periodic timer would run all missed checks at once after a process
     * pause, before any owner could show progress.
     */
    void start() {
        timerId = vertx.setTimer(CHECK_INTERVAL_MS, ignored -> {
            if (!stopped) {
                start();
                check();
            }
        });
    }

    void stop() {
        stopped = true;
        vertx.cancelTimer(timerId);
    }

    /** Returns the tracker for I/O on logs that have no owner. */
    FileIoTracker unownedIo() {
        return unownedIo;
    }

    /**
     * Registers a listener that is called on the watchdog's thread at each check that finds a stalled disk. Any thread.
     */
    void onStall(Runnable listener) {
        onStall = listener;
    }

    private void check() {
        int looks = unownedIoStall.sample(unownedIo.progress());
        for (PartitionOwner owner : verticles.owners()) {
            looks = Math.max(looks, check(owner));
        }
        if (looks >= stallTimeoutChecks) {
            onStall.run();
        }
    }

    /** Resigns again after each further timeout, because another replica may have joined the ISR. */
    private int check(PartitionOwner owner) {
        int looks = stallCounters
                .computeIfAbsent(owner, first -> new StallCounter())
                .sample(owner.progress());
        if (looks > 0 && looks % stallTimeoutChecks == 0) {
            resignLeadership(looks == stallTimeoutChecks);
        }
        return looks;
    }

    /**
     * Resigns all of this broker's leaderships at once, including those of healthy owners. They may block on that disk
     * next, and the first metadata change makes this broker wait for the stalled owner to apply it.
     */
    private void resignLeadership(boolean isFirst) {
        Set<PartitionId> led = hostedPartitions.all().stream()
                .filter(hosted -> hosted.snapshot().clientError().isEmpty())
                .map(hosted -> new PartitionId(
                        hosted.topicId(), hosted.topicPartition().partition()))
                .collect(Collectors.toSet());
        if (isFirst) {
            log.warn(
                    "Disk I/O has been stalled for {} s without an error. Resigning leadership of {}."
                            + " Check the disks in log.dirs, and the kernel log for hung I/O",
                    stallTimeoutMs / 1_000,
                    Amounts.count(led.size(), "partition"));
        }
        verticles.resignLeadership(led);
    }
}
