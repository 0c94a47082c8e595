package io.millrace.feature.tiering.runtime;

import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.feature.tiering.backup.BackupCleanup;
import io.millrace.feature.tiering.backup.BackupContext;
import io.millrace.feature.tiering.backup.BundleBackups;
import io.millrace.feature.tiering.backup.CommittedLog;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.s3.ObjectStore.ListedObject;
import io.millrace.feature.tiering.s3.Steps;
import io.millrace.feature.tiering.s3.StoreFailure;
import io.millrace.log.file.DestructionReason;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.metadata.log.MetadataBackupCodec;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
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

    private static final long CLAIM_CHECK_MS = 250;

    private final Vertx vertx;
    private final Context control;
    private final HostedPartitions directory;
    private final ClusterView cluster;
    private final TieringContext tieringContext;
    private final BundleBackups bundles;
    private final BackupCleanup cleanup;
    private final Promise<Void> ended = Promise.promise();
    private long copiedVersion = -1;
    private long sweepMs;
    private boolean inProgress;
    private boolean stopped;
    private volatile OptionalLong lastCompleteMs = OptionalLong.empty();

    /** Failing backups, keyed by partition for a single log and by this object for the whole round. */
    private final StallTracker<Object> stallTracker;

    Backups(
            Vertx vertx,
            Context control,
            HostedPartitions directory,
            ClusterView cluster,
            TieringContext tieringContext) {
        BackupContext backupContext = new BackupContext(
                tieringContext.nodeId(),
                tieringContext.store(),
                tieringContext.store()::names,
                tieringContext.files(),
                tieringContext.clock(),
                tieringContext.random(),
                tieringContext.mayDelete());
        this.bundles = new BundleBackups(backupContext);
        this.cleanup = new BackupCleanup(backupContext, bundles, tieringContext.orphanAgeMs() / 24);
        this.vertx = vertx;
        this.control = control;
        this.directory = directory;
        this.cluster = cluster;
        this.tieringContext = tieringContext;
        this.stallTracker = new StallTracker<>(tieringContext.clock());
        this.sweepMs = tieringContext.clock().monotonicMs() + tieringContext.orphanAgeMs() / 24;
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
        if (!tieringContext.mayBackUp().getAsBoolean()) {
            vertx.setTimer(CLAIM_CHECK_MS, ignored -> repeat(intervalMs));
            return;
        }
        inProgress = true;
        Steps.guarded(this::round).onComplete(done -> {
            inProgress = false;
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
        long startMs = tieringContext.clock().nowMs();
        ClusterImage image = cluster.image();
        Set<HostedPartition> led = directory.all().stream()
                .filter(hosted -> isBackedUp(hosted) && isLed(image, hosted))
                .collect(Collectors.toSet());
        stallTracker.keepOnly(work -> work.equals(this) || led.contains(work));
        return inBundles(led)
                .compose(allLogs -> metadata().map(allLogs))
                .onSuccess(allLogs -> lastCompleteMs = allLogs ? OptionalLong.of(startMs) : lastCompleteMs)
                .compose(done -> cleanBundles())
                .compose(done -> sweep());
    }

    /** Returns whether all logs were backed up. */
    private Future<Boolean> inBundles(Set<HostedPartition> led) {
        List<CommittedLog> logs =
                led.stream().flatMap(hosted -> CommittedLog.of(hosted).stream()).toList();
        return bundles.round(logs).map(failures -> {
            logs.forEach(source -> recordResult(source.hosted(), failures.get(source.key())));
            return failures.isEmpty();
        });
    }

    private Future<Void> cleanBundles() {
        return bundles.deleteObsolete()
                .recover(StoreFailure::deferIfRetained)
                .compose(done -> cleanup.run(
                        topic -> !cluster.image().deletions().purged().containsKey(topic),
                        node -> cluster.image().controllerId() == tieringContext.nodeId()
                                && !cluster.image().brokers().containsKey(node)))
                .recover(StoreFailure::deferIfRetained);
    }

    private void recordResult(HostedPartition hosted, @Nullable Throwable failure) {
        if (failure == null) {
            stallTracker.remove(hosted);
        } else if (stallTracker.add(hosted, hosted.topicPartition().toString(), String.valueOf(failure.getMessage()))) {
            log.warn("The backup of {} failed and will be retried: {}", hosted.topicPartition(), failure.getMessage());
        }
    }

    /** Returns when the last round without a failure began. May be called from any thread. */
    OptionalLong lastCompleteMs() {
        return lastCompleteMs;
    }

    /** Returns an alert message if backups are overdue. May be called from any thread. */
    Optional<String> alertMessage() {
        return stallTracker.alertMessage("Backups or deletions of old backups are failing for");
    }

    /** Compacted logs and the share group state are backed up. */
    private static boolean isBackedUp(HostedPartition hosted) {
        return hosted.log().config().cleanupCompact()
                || hosted.topicPartition().topic().equals(InternalTopics.SHARE_GROUP_STATE);
    }

    private boolean isLed(ClusterImage image, HostedPartition hosted) {
        Optional<PartitionRegistration> known = image.topic(hosted.topicId())
                .flatMap(topic -> topic.partition(hosted.topicPartition().partition()));
        return known.filter(partition -> partition.leader() == tieringContext.nodeId())
                        .isPresent()
                && image.mirrors().sourceOf(hosted.topicId()).isEmpty();
    }

    private Future<Void> metadata() {
        ClusterImage image = cluster.image();
        if (image.controllerId() != tieringContext.nodeId() || image.version() == copiedVersion) {
            return Future.succeededFuture();
        }
        return tieringContext
                .metadata()
                .<ClusterState>submit(state -> new Decision<>(List.of(), state))
                .compose(outcome -> outcome instanceof Outcome.Done<ClusterState> done
                        ? copy(done.value())
                        : Future.failedFuture(outcome.error().message()));
    }

    private Future<Void> copy(ClusterState state) {
        long version = state.image().version();
        String folder = tieringContext.store().metadata();
        String key =
                folder + ObjectNames.metadata(version, tieringContext.random().nextLong());
        return tieringContext
                .files()
                .run(() -> Buffer.buffer(MetadataBackupCodec.toBytes(state)))
                .compose(bytes -> tieringContext.store().execute(store -> store.put(key, bytes)))
                .onSuccess(written -> copiedVersion = version)
                .compose(written -> tieringContext.store().list(folder).toList())
                .compose(objects -> {
                    List<String> keys =
                            objects.stream().map(ListedObject::key).sorted().toList();
                    return delete(
                            keys.subList(0, Math.max(0, keys.size() - KEPT)), old -> DestructionReason.NO_RECORDS);
                });
    }

    /** Deletes the backups of purged topics, at the same interval as the scan for orphaned objects. */
    private Future<Void> sweep() {
        long nowMs = tieringContext.clock().monotonicMs();
        if (nowMs < sweepMs || cluster.image().controllerId() != tieringContext.nodeId()) {
            return Future.succeededFuture();
        }
        sweepMs = nowMs + tieringContext.orphanAgeMs();
        String folder = tieringContext.store().backups();
        return tieringContext.store().list(folder).forEachBatch(objects -> {
            ClusterImage image = cluster.image();
            Map<String, DestructionReason> gone = new LinkedHashMap<>();
            for (ListedObject object : objects) {
                TopicId.parse(object.key().substring(folder.length()).split("/", 2)[0])
                        .filter(image.deletions().purged()::containsKey)
                        .ifPresent(
                                id -> gone.put(object.key(), new DestructionReason.TopicDeleted(id, image.version())));
            }
            return delete(List.copyOf(gone.keySet()), key -> Objects.requireNonNull(gone.get(key)));
        });
    }

    private Future<Void> delete(List<String> keys, Function<String, DestructionReason> reasons) {
        return tieringContext.mayDelete().getAsBoolean()
                ? Steps.forEach(
                                keys,
                                key -> tieringContext.store().execute(store -> store.delete(key, reasons.apply(key))))
                        .recover(StoreFailure::deferIfRetained)
                : Future.succeededFuture();
    }

    /** Stops starting new work. Completes when the work in progress has finished. */
    Future<Void> stop() {
        control.runOnContext(ignored -> {
            stopped = true;
            if (!inProgress) {
                ended.tryComplete();
            }
        });
        return ended.future();
    }
}
