package io.millrace.partition;

import io.millrace.common.PartitionId;

import io.millrace.common.StallCounter;
import io.millrace.common.text.Amounts;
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

    private static final long LOOK_MS = 500;
    private static final int LOOKS_MIN = 4;

    private final Vertx vertx;
    private final PartitionVerticles verticles;
    private final HostedPartitions directory;
    private final long patienceMs;
    private final int patience;
    private final Map<PartitionOwner, StallCounter> standstills = new HashMap<>();
    private final FileIoTracker hosting = new FileIoTracker();
    private final StallCounter hostingStandstill = new StallCounter();
    private volatile Runnable whileHanging = () -> {};
    private volatile long timerId = -1;

    /** @param patienceMs how long an owner may stall */
    DiskStallWatchdog(Vertx vertx, PartitionVerticles verticles, HostedPartitions directory, long patienceMs) {
        this.vertx = vertx;
        this.verticles = verticles;
        this.directory = directory;
        this.patienceMs = patienceMs;
        this.patience = (int) Math.max(LOOKS_MIN, patienceMs / LOOK_MS);
    }

    void start() {
        timerId = vertx.setPeriodic(LOOK_MS, ignored -> look());
    }

    void stop() {
        vertx.cancelTimer(timerId);
    }

    /** Returns the tracker for I/O on logs that have no owner. */
    FileIoTracker hosting() {
        return hosting;
    }

    /**
     * Registers a listener that is called on the watchdog's thread at each check that finds a stalled disk. Any thread.
     */
    void whileHanging(Runnable listener) {
        whileHanging = listener;
    }

    private void look() {
        int looks = hostingStandstill.look(hosting.progress());
        for (PartitionOwner owner : verticles.owners()) {
            looks = Math.max(looks, look(owner));
        }
        if (looks >= patience) {
            whileHanging.run();
        }
    }

    /** Resigns again after each further timeout, because another replica may have joined the ISR. */
    private int look(PartitionOwner owner) {
        int looks =
                standstills.computeIfAbsent(owner, first -> new StallCounter()).look(owner.progress());
        if (looks > 0 && looks % patience == 0) {
            giveWay(looks == patience);
        }
        return looks;
    }

    /**
     * Resigns all of this broker's leaderships at once, including those of healthy owners. They may block on that disk
     * next, and the first metadata change makes this broker wait for the stalled owner to apply it.
     */
    private void giveWay(boolean isFirst) {
        Set<PartitionId> led = directory.all().stream()
                .filter(hosted -> hosted.snapshot().closed().isEmpty())
                .map(hosted -> new PartitionId(
                        hosted.topicId(), hosted.topicPartition().partition()))
                .collect(Collectors.toSet());
        if (isFirst) {
            log.warn(
                    "Disk I/O has been stalled for {} s without an error. Resigning leadership of {}."
                            + " Check the disks in log.dirs, and the kernel log for hung I/O",
                    patienceMs / 1_000,
                    Amounts.count(led.size(), "partition"));
        }
        verticles.giveWay(led);
    }
}
