package io.millrace.partition;

import io.millrace.cluster.TierKey;
import io.millrace.common.Standstill;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that an owner does not get on, because a disk neither does what it has to nor says that it failed. What such an owner leads asks for
 * another leader, as soon as a follower as late as that would be out of the in-sync set: nobody could write there otherwise until the disk
 * answers, if it ever does. Of that, and of logs that are not opened or removed for as long, a listener is told.
 *
 * <p>Owned by the context that {@link #start} runs on: a thread that does nothing else, because everybody else here may come to wait for the
 * same disk.
 */
final class HangWatch {
    private static final Logger log = LoggerFactory.getLogger(HangWatch.class);

    private static final long LOOK_MS = 500;
    private static final int LOOKS_MIN = 4;

    private final Vertx vertx;
    private final PartitionVerticles verticles;
    private final PartitionDirectory directory;
    private final long patienceMs;
    private final int patience;
    private final Map<PartitionOwner, Standstill> standstills = new HashMap<>();
    private final FileWork hosting = new FileWork();
    private final Standstill hostingStandstill = new Standstill();
    private volatile Runnable whileHanging = () -> {};
    private volatile long timerId = -1;

    /** @param patienceMs how long an owner may stand still */
    HangWatch(Vertx vertx, PartitionVerticles verticles, PartitionDirectory directory, long patienceMs) {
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

    /** What is done to logs that no owner has. */
    FileWork hosting() {
        return hosting;
    }

    /** Has {@code listener} called at each look that finds a disk hanging, on this watch's thread. Any thread. */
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

    /** Asks again each time that this long has passed: somebody may have come into the in-sync set. */
    private int look(PartitionOwner owner) {
        int looks =
                standstills.computeIfAbsent(owner, first -> new Standstill()).look(owner.progress());
        if (looks > 0 && looks % patience == 0) {
            giveWay(looks == patience);
        }
        return looks;
    }

    /**
     * All that this node leads at once, also through owners that get on: they may come to that disk next, and after the first change of the
     * metadata this node waits for the owner that hangs to hear of it.
     */
    private void giveWay(boolean isFirst) {
        Set<TierKey> led = directory.all().stream()
                .filter(hosted -> hosted.snapshot().closed().isEmpty())
                .map(hosted ->
                        new TierKey(hosted.topicId(), hosted.topicPartition().partition()))
                .collect(Collectors.toSet());
        if (isFirst) {
            log.warn(
                    "A disk has not come to an end with what it was told for {} s, and does not say that it failed. {} partitions that this"
                            + " node leads ask for another leader. Look at the disks of log.dirs; the kernel's log tells of hung ones",
                    patienceMs / 1_000,
                    led.size());
        }
        verticles.giveWay(led);
    }
}
