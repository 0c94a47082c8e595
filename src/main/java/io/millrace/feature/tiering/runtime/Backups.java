package io.millrace.feature.tiering.runtime;

import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.InternalTopics;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.log.MetadataBackupCodec;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.s3.ObjectStore.Listed;
import io.millrace.feature.tiering.s3.StoreFailure;
import io.millrace.feature.tiering.backup.BackupCleanup;
import io.millrace.feature.tiering.backup.BackupContext;
import io.millrace.feature.tiering.backup.BundleBackups;
import io.millrace.feature.tiering.backup.CommittedLog;
import io.millrace.feature.tiering.backup.Steps;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up what a restore needs in addition to the segments of tiered topics. The controller uploads the cluster
 * metadata, and partition leaders upload compacted logs. The steps of a round run sequentially, with a pause between
 * rounds.
 *
 * <p>Confined to the context that created it.
 */
final class Backups {
    private static final Logger log = LoggerFactory.getLogger(Backups.class);

    /** The number of metadata backups to retain. */
    private static final int KEPT = 3;

    private final Vertx vertx;
    private final Context control;
    private final HostedPartitions directory;
    private final ClusterView cluster;
    private final TieringContext tools;
    private final Map<HostedPartition, LeaderBackup> leaders = new HashMap<>();
    private final BooleanSupplier bundlesSupported;
    private final BundleBackups bundles;
    private final BackupCleanup cleanup;
    private final Promise<Void> ended = Promise.promise();
    private long copiedVersion = -1;
    private long sweepMs;
    private boolean underWay;
    private boolean stopped;

    /** Failing backups, keyed by partition for a single log and by this object for the whole round. */
    private final StallTracker<Object> stallTracker;

    /** @param standalone whether the broker runs without a cluster, and so has no feature level to wait for */
    Backups(
            Vertx vertx,
            Context control,
            HostedPartitions directory,
            ClusterView cluster,
            TieringContext tools,
            boolean standalone) {
        BackupContext backupContext = new BackupContext(
                tools.nodeId(),
                tools.store(),
                tools.store()::names,
                tools.files(),
                tools.clock(),
                tools.random(),
                tools.mayDelete());
        this.bundlesSupported = () -> standalone || cluster.level() >= ChangeKind.BACKUP_BUNDLES.number();
        this.bundles = new BundleBackups(backupContext);
        this.cleanup = new BackupCleanup(backupContext, bundles, tools.orphanAgeMs() / 24);
        this.vertx = vertx;
        this.control = control;
        this.directory = directory;
        this.cluster = cluster;
        this.tools = tools;
        this.stallTracker = new StallTracker<>(tools.clock());
        this.sweepMs = tools.clock().monotonicMs() + tools.orphanAgeMs() / 24;
    }

    /** Runs a backup immediately and then after each interval. A negative interval disables backups. */
    void start(long intervalMs) {
        if (intervalMs >= 0) {
            control.runOnContext(ignored -> repeat(intervalMs));
        }
    }

    private void repeat(long intervalMs) {
        if (stopped) {
            return;
        }
        underWay = true;
        Steps.guarded(this::round).onComplete(done -> {
            underWay = false;
            if (stopped) {
                ended.tryComplete();
                return;
            }
            vertx.setTimer(Math.max(1, intervalMs), ignored -> repeat(intervalMs));
            if (done.succeeded()) {
                stallTracker.remove(this);
            } else if (stallTracker.add(
                    this, "the cluster", String.valueOf(done.cause().getMessage()))) {
                log.warn(
                        "The backup to remote storage failed and will be retried: {}",
                        done.cause().getMessage());
            }
        });
    }

    /** Backs up the logs before the metadata, so that a restore finds the records of every topic in the metadata. */
    private Future<Void> round() {
        ClusterImage image = cluster.image();
        Set<HostedPartition> led = directory.all().stream()
                .filter(hosted -> isKept(hosted) && isLed(image, hosted))
                .collect(Collectors.toSet());
        stallTracker.keepOnly(work -> work.equals(this) || led.contains(work));
        boolean bundled = bundlesSupported.getAsBoolean();
        return (bundled ? inBundles(led) : oneByOne(led))
                .compose(done -> metadata())
                .compose(done -> bundled ? cleanBundles() : Future.succeededFuture())
                .compose(done -> sweep());
    }

    private Future<Void> inBundles(Set<HostedPartition> led) {
        leaders.clear();
        List<CommittedLog> logs =
                led.stream().flatMap(hosted -> CommittedLog.of(hosted).stream()).toList();
        return bundles.round(logs).map(failures -> {
            logs.forEach(source -> note(source.hosted(), failures.get(source.key())));
            return null;
        });
    }

    private Future<Void> cleanBundles() {
        return bundles.deleteObsolete()
                .compose(done -> cleanup.run(
                        topic -> cluster.image().topic(topic).isPresent(),
                        node -> cluster.image().controllerId() == tools.nodeId()
                                && !cluster.image().brokers().containsKey(node)));
    }

    /** A log that cannot be read does not stop the others; an unavailable store does. */
    private Future<Void> oneByOne(Set<HostedPartition> led) {
        leaders.keySet().retainAll(led);
        return Steps.forEach(led, hosted -> {
            if (stopped) {
                return Future.failedFuture("the broker is shutting down");
            }
            LeaderBackup leader = leaders.computeIfAbsent(hosted, first -> new LeaderBackup(hosted, tools));
            return Steps.guarded(leader::round).transform(done -> {
                if (done.failed()
                        && (stopped
                                || (done.cause() instanceof StoreFailure && !StoreFailure.ofObject(done.cause())))) {
                    return Future.failedFuture(done.cause());
                }
                note(hosted, done.cause());
                return Future.succeededFuture();
            });
        });
    }

    private void note(HostedPartition hosted, @Nullable Throwable failure) {
        if (failure == null) {
            stallTracker.remove(hosted);
        } else if (stallTracker.add(hosted, hosted.topicPartition().toString(), String.valueOf(failure.getMessage()))) {
            log.warn("The backup of {} failed and will be retried: {}", hosted.topicPartition(), failure.getMessage());
        }
    }

    /** Returns an alert message if backups are overdue. May be called from any thread. */
    Optional<String> complaint() {
        return stallTracker.complaint("Backups or deletions of old backups are failing for");
    }

    /** Compacted logs and the share group state are backed up. */
    private static boolean isKept(HostedPartition hosted) {
        return hosted.log().config().cleanupCompact()
                || hosted.topicPartition().topic().equals(InternalTopics.SHARE_GROUP_STATE);
    }

    private boolean isLed(ClusterImage image, HostedPartition hosted) {
        Optional<PartitionRegistration> known = image.topic(hosted.topicId())
                .flatMap(topic -> topic.partition(hosted.topicPartition().partition()));
        return known.filter(partition -> partition.leader() == tools.nodeId()).isPresent()
                && image.mirrors().sourceOf(hosted.topicId()).isEmpty();
    }

    private Future<Void> metadata() {
        ClusterImage image = cluster.image();
        if (image.controllerId() != tools.nodeId() || image.version() == copiedVersion) {
            return Future.succeededFuture();
        }
        return tools.metadata()
                .<ClusterState>submit(state -> new Decision<>(List.of(), state))
                .compose(outcome -> outcome instanceof Outcome.Done<ClusterState> done
                        ? copy(done.value())
                        : Future.failedFuture(((Outcome.Refused<ClusterState>) outcome)
                                .refusal()
                                .message()));
    }

    private Future<Void> copy(ClusterState state) {
        long version = state.image().version();
        String folder = tools.store().metadata();
        String key = folder + ObjectNames.metadata(version, tools.random().nextLong());
        return tools.files()
                .run(() -> Buffer.buffer(MetadataBackupCodec.toBytes(state)))
                .compose(bytes -> tools.store().ask(store -> store.put(key, bytes)))
                .onSuccess(written -> copiedVersion = version)
                .compose(written -> tools.store().ask(store -> store.list(folder, "")))
                .compose(page -> {
                    List<String> keys =
                            page.objects().stream().map(Listed::key).sorted().toList();
                    return delete(keys.subList(0, Math.max(0, keys.size() - KEPT)));
                });
    }

    /** Deletes the backups of deleted topics, at the same interval as the scan for orphaned objects. */
    private Future<Void> sweep() {
        long nowMs = tools.clock().monotonicMs();
        if (nowMs < sweepMs || cluster.image().controllerId() != tools.nodeId()) {
            return Future.succeededFuture();
        }
        sweepMs = nowMs + tools.orphanAgeMs();
        return sweep("");
    }

    private Future<Void> sweep(String from) {
        String folder = tools.store().backups();
        return tools.store().ask(store -> store.list(folder, from)).compose(page -> {
            // The image is newer than the listing, so a listed topic is either in the image or was deleted.
            ClusterImage image = cluster.image();
            List<String> gone = page.objects().stream()
                    .map(Listed::key)
                    .filter(key -> TopicId.parse(key.substring(folder.length()).split("/", 2)[0])
                            .filter(id -> image.topic(id).isEmpty())
                            .isPresent())
                    .toList();
            return delete(gone)
                    .compose(deleted -> page.next().isEmpty() ? Future.succeededFuture() : sweep(page.next()));
        });
    }

    private Future<Void> delete(List<String> keys) {
        return tools.mayDelete().getAsBoolean()
                ? Steps.forEach(keys, key -> tools.store().ask(store -> store.delete(key)))
                : Future.succeededFuture();
    }

    /** Stops starting new work. Completes when the work in progress has finished. */
    Future<Void> stop() {
        control.runOnContext(ignored -> {
            stopped = true;
            if (!underWay) {
                ended.tryComplete();
            }
        });
        return ended.future();
    }
}
