package io.millrace.partition.hosting;

import io.millrace.common.OperationError;
import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.common.collection.PersistentMap;
import io.millrace.common.config.TopicConfig;
import io.millrace.log.PartitionLog;
import io.millrace.log.directory.LocalLog;
import io.millrace.log.directory.LogManager;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.DeletionImage;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.delta.TopicDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.PartitionOwner;
import io.millrace.partition.RoleChanges;
import io.millrace.partition.lifecycle.LogPlanner;
import io.millrace.partition.retention.PartitionHold;
import io.millrace.partition.role.PartitionLeadership;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles this broker's partitions with the metadata image: opens and creates logs, hands them to their owners,
 * applies config and leadership changes, and executes the {@link LogPlan} of the logs that leave. It touches only the partitions in a delta, and those
 * whose config may have changed.
 *
 * <p>Owned by the context that created it; images are applied sequentially. Files are opened on a dedicated worker
 * before they are handed over, so that a thousand new partitions cost an owner one duty cycle.
 */
public final class PartitionReconciler implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(PartitionReconciler.class);

    private static final long RETRY_OPEN_MS = 10_000;

    /** Creating or closing a log takes a few fsyncs and is I/O-bound, so several are handled in parallel. */
    private static final int FILE_THREADS = 8;

    private final int nodeId;
    private final LogManager logs;

    private final HostedPartitions hostedPartitions;
    private final PartitionVerticles verticles;
    private final BiFunction<ClusterImage, TopicRegistration, TopicConfig> configs;
    private final List<PartitionHold.Factory> holds;
    private final Vertx vertx;
    private final Context control;
    private final BlockingPool files;
    private final long retryTimerId;

    /** Logs that failed to open and will be retried. An entry is dropped when its topic is deleted. */
    private final Map<TopicPartition, PendingOpen> failed = new LinkedHashMap<>();

    private Future<Void> lastImage = Future.succeededFuture();

    /** The remote ranges in the last image, read by the workers that open logs. */
    private volatile Map<PartitionId, RemoteLogRange> remoteRanges = Map.of();

    /** Plans with the last image, on the workers that open and remove logs. */
    private volatile LogPlanner planner;

    private record PendingOpen(
            TopicPartition topicPartition, TopicId topicId, TopicConfig config, PartitionLeadership leadership) {}

    /** The work that one delta causes. */
    private record Changes(
            List<Future<Boolean>> commands,
            List<PendingOpen> openings,
            List<HostedPartition> leaving,
            List<PendingOpen> abandoned) {}

    private record OpenResult(List<HostedPartition> hosted, List<PendingOpen> failed) {}

    /**
     * Creates an instance that has not applied an image yet.
     *
     * @param configs returns the effective config of a topic in an image
     * @param holds creates the retention holds of each partition that is opened
     */
    public PartitionReconciler(
            Vertx vertx,
            int nodeId,
            LogManager logs,
            HostedPartitions hostedPartitions,
            PartitionVerticles verticles,
            BiFunction<ClusterImage, TopicRegistration, TopicConfig> configs,
            List<PartitionHold.Factory> holds) {
        this.holds = List.copyOf(holds);
        this.vertx = vertx;
        this.nodeId = nodeId;
        this.logs = logs;

        this.planner = new LogPlanner(nodeId, ClusterState.empty(nodeId).image(), logs.disposal()::find);
        this.hostedPartitions = hostedPartitions;
        this.verticles = verticles;
        this.configs = configs;
        this.control = vertx.getOrCreateContext();
        this.files = new BlockingPool(vertx, "millrace-hosting", FILE_THREADS);
        this.retryTimerId = vertx.setPeriodic(RETRY_OPEN_MS, ignored -> control.runOnContext(now -> retryFailed()));
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        return onControl(() -> reconcile(delta));
    }

    /** Completes once no image is being applied and no file is being opened or deleted. Later images fail. */
    public Future<Void> stop() {
        vertx.cancelTimer(retryTimerId);
        return onControl(files::drain);
    }

    private Future<Void> onControl(Supplier<Future<Void>> action) {
        Context caller = vertx.getOrCreateContext();
        return Future.future(promise -> control.runOnContext(ignored -> {
            lastImage = lastImage.transform(before -> action.get());
            lastImage.onComplete(done -> caller.runOnContext(back -> promise.handle(done)));
        }));
    }

    private Future<Void> reconcile(MetadataDelta delta) {
        ClusterImage image = delta.current();
        planner = new LogPlanner(nodeId, image, logs.disposal()::find);
        applyRemoteRanges(image.tiers());
        // A topic that was deleted and restored under another name between two images leaves under its old name.
        List<TopicId> deleted = Stream.concat(delta.deletedTopics().stream(), delta.renamedTopics().stream())
                .map(TopicRegistration::id)
                .toList();
        Changes changes = new Changes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        if (!deleted.isEmpty()) {
            Set<TopicId> ids = new HashSet<>(deleted);
            failed.values().stream()
                    .filter(opening -> ids.contains(opening.topicId()))
                    .forEach(changes.abandoned()::add);
            changes.abandoned().forEach(opening -> failed.remove(opening.topicPartition()));
        }
        if (delta.brokerConfigsChanged()) {
            image.topicsById().values().forEach(topic -> reconcile(image, topic, topic.partitions(), true, changes));
        } else {
            for (TopicDelta topic : delta.changedTopics()) {
                List<PartitionRegistration> affected =
                        topic.configChanged() ? topic.current().partitions() : topic.changedPartitions();
                reconcile(image, topic.current(), affected, topic.configChanged(), changes);
            }
        }
        Future<Void> closed = Future.join(removeTopics(delta, deleted), removeUnopened(delta, changes.abandoned()))
                .mapEmpty();
        Future<Void> removed = closed.transform(ignored -> removeClosed(delta)).compose(ignored -> closed);
        return removed.transform(ignored -> removeReplicas(delta, changes.leaving()))
                .transform(ignored -> openAll(changes.openings()))
                .compose(ignored -> Future.join(changes.commands()))
                .compose(ignored -> removed); // Fail while a log remains, so that its deletion is not forgotten.
    }

    /** Sends one command to each of these partitions that stays on this broker, and lists those to open or remove. */
    private void reconcile(
            ClusterImage image,
            TopicRegistration topic,
            List<PartitionRegistration> partitions,
            boolean configChanged,
            Changes changes) {
        Optional<OperationError> readOnlyError = image.mirrors().readOnlyError(topic);
        TopicConfig config = null; // Most changes are to a leader or an ISR, and do not need it.
        for (PartitionRegistration registration : partitions) {
            TopicPartition name = new TopicPartition(topic.name(), registration.partition());
            Optional<PendingOpen> unopened = Optional.ofNullable(failed.remove(name));
            Optional<HostedPartition> hosted = hostedPartitions
                    .find(topic.id(), registration.partition())
                    .filter(found -> found.topicPartition().equals(name));
            if (!registration.replicas().contains(nodeId)) {
                hosted.ifPresent(changes.leaving()::add);
                unopened.ifPresent(changes.abandoned()::add);
                continue;
            }
            PartitionLeadership leadership = new PartitionLeadership(
                    nodeId, registration, readOnlyError, image.deletions().restoredPartition(topic.id(), registration));
            if (hosted.isPresent() && !configChanged) {
                changes.commands()
                        .add(hosted.get().call(control, writer -> writer.roles().apply(leadership)));
                continue;
            }
            config = config == null ? configs.apply(image, topic) : config;
            if (hosted.isPresent()) {
                changes.commands().add(reconfigure(hosted.get(), config, leadership));
            } else {
                changes.openings().add(new PendingOpen(name, topic.id(), config, leadership));
            }
        }
    }

    private Future<Boolean> reconfigure(HostedPartition hosted, TopicConfig config, PartitionLeadership leadership) {
        return hosted.call(control, writer -> {
            hosted.log().updateConfig(config);
            return writer.roles().apply(leadership);
        });
    }

    /** Applies the remote ranges that have changed. Must precede the leader epochs that depend on them. */
    private void applyRemoteRanges(Map<PartitionId, RemoteLogRange> now) {
        Map<PartitionId, RemoteLogRange> before = remoteRanges;
        remoteRanges = now;
        PersistentMap.copyOf(now)
                .forEachKeyChangedSince(
                        PersistentMap.copyOf(before),
                        key -> hostedPartitions
                                .find(key.topicId(), key.partition())
                                .ifPresent(hosted -> hosted.remoteRange(remoteRange(hosted))));
    }

    private Optional<RemoteLogRange> remoteRange(HostedPartition hosted) {
        return Optional.ofNullable(remoteRanges.get(
                new PartitionId(hosted.topicId(), hosted.topicPartition().partition())));
    }

    // ---- removing

    private Future<Void> removeTopics(MetadataDelta delta, List<TopicId> topicIds) {
        List<HostedPartition> removed = new ArrayList<>();
        for (TopicId topicId : topicIds) {
            removed.addAll(hostedPartitions.ofTopic(topicId));
            hostedPartitions.remove(topicId);
        }
        return remove(delta, removed, OperationError.Reason.UNKNOWN_TOPIC_OR_PARTITION, " was deleted");
    }

    /** Removes what is left of the topics that can no longer be restored. */
    private Future<Void> removeClosed(MetadataDelta delta) {
        DeletionImage deletions = delta.current().deletions();
        Set<TopicId> purged = deletions.purgesRequestedSince(delta.previous().deletions());
        Set<TopicId> released =
                new HashSet<>(deletions.restorableChangedSince(delta.previous().deletions()));
        released.removeIf(deletions::keepsLogs);
        released.addAll(purged);
        return released.isEmpty()
                ? Future.succeededFuture()
                : files.run(() -> {
                    verticles.unownedIo().run(() -> {
                        if (!purged.isEmpty()) {
                            logs.disposal().eraseRemains(purged);
                        }
                        // A purge also covers the expired topics with its name.
                        removeClosed(id -> released.contains(id)
                                || (!purged.isEmpty() && deletions.purged().containsKey(id)));
                    });
                    return null;
                });
    }

    private void removeClosed(Predicate<TopicId> topics) throws IOException {
        planner.plan(logs.disposal().closed(topics)).execute(logs.disposal(), closed -> true);
    }

    /** A partition that failed to open may still have a log. */
    private Future<Void> removeUnopened(MetadataDelta delta, List<PendingOpen> abandoned) {
        return abandoned.isEmpty()
                ? Future.succeededFuture()
                : removeLogs(
                        delta,
                        abandoned.stream().map(PendingOpen::topicPartition).toList());
    }

    private Future<Void> removeReplicas(MetadataDelta delta, List<HostedPartition> leaving) {
        leaving.forEach(hosted -> hostedPartitions.remove(
                hosted.topicId(), hosted.topicPartition().partition()));
        return remove(delta, leaving, OperationError.Reason.NOT_LEADER, " no longer has a replica on this broker");
    }

    private Future<Void> remove(
            MetadataDelta delta, List<HostedPartition> removed, OperationError.Reason reason, String why) {
        if (removed.isEmpty()) {
            return Future.succeededFuture();
        }
        List<Future<Boolean>> retired = removed.stream()
                .map(hosted -> hosted.call(
                        control,
                        writer -> writer.roles().retire(new OperationError(reason, hosted.topicPartition() + why))))
                .toList();
        return Future.join(retired)
                .compose(ignored -> removeLogs(
                        delta,
                        removed.stream().map(HostedPartition::topicPartition).toList()));
    }

    /** Removes logs durably. Fails if one may remain or could reappear after a power failure. */
    private Future<Void> removeLogs(MetadataDelta delta, List<TopicPartition> names) {
        return Future.join(inShares(names).stream()
                        .map(share -> files.run(() -> {
                            removeShare(delta, share);
                            return null;
                        }))
                        .toList())
                .mapEmpty();
    }

    private void removeShare(MetadataDelta delta, List<TopicPartition> names) throws IOException {
        IOException first = null;
        for (TopicPartition name : names) {
            try {
                verticles.unownedIo().run(() -> removeLog(delta, name));
            } catch (IOException failure) {
                log.error(
                        "{}: failed to remove the log ({}). Check the disk and restart the broker",
                        name,
                        failure.toString());
                first = first == null ? failure : first;
            }
        }
        verticles.unownedIo().run(logs.disposal()::fsync);
        if (first != null) {
            throw first;
        }
    }

    /** Splits work among the file threads. */
    private static <T> List<List<T>> inShares(List<T> all) {
        int share = Math.max(1, (all.size() + FILE_THREADS - 1) / FILE_THREADS);
        List<List<T>> shares = new ArrayList<>(FILE_THREADS);
        for (int from = 0; from < all.size(); from += share) {
            shares.add(all.subList(from, Math.min(all.size(), from + share)));
        }
        return shares;
    }

    private void removeLog(MetadataDelta delta, TopicPartition name) throws IOException {
        Optional<LocalLog> local = logs.disposal().find(name);
        if (local.isPresent()) {
            int assignedEpoch = delta.previous()
                    .topic(local.get().topicId())
                    .flatMap(topic -> topic.partition(name.partition()))
                    .map(PartitionRegistration::leaderEpoch)
                    .orElse(-1);
            planner.step(local.get(), assignedEpoch).execute(logs.disposal(), true);
        } else {
            // The log of a restored topic still has its deleted name if it could not be opened.
            Optional<TopicRegistration> topic = delta.previous().topic(name.topic());
            if (topic.isPresent()) {
                removeClosed(topic.get().id()::equals);
            }
        }
    }

    // ---- opening

    private Future<Void> openAll(List<PendingOpen> openings) {
        if (openings.isEmpty()) {
            return Future.succeededFuture();
        }
        List<Future<OpenResult>> shares = inShares(openings).stream()
                .map(part -> files.run(() -> open(part)))
                .toList();
        return Future.join(shares)
                .compose(all -> Future.join(all.<OpenResult>list().stream()
                                .map(this::handToOwners)
                                .toList())
                        .mapEmpty());
    }

    private OpenResult open(List<PendingOpen> openings) {
        List<HostedPartition> hosted = new ArrayList<>(openings.size());
        List<PendingOpen> notOpened = new ArrayList<>();
        for (PendingOpen opening : openings) {
            try {
                hosted.add(verticles.unownedIo().get(() -> open(opening)));
            } catch (IOException | RuntimeException failure) {
                log.error(
                        "{}: failed to open the log, retrying every {} s: {}",
                        opening.topicPartition(),
                        RETRY_OPEN_MS / 1000,
                        failure.toString());
                notOpened.add(opening);
            }
        }
        logs.completeRestores();
        return new OpenResult(hosted, notOpened);
    }

    private HostedPartition open(PendingOpen opening) throws IOException {
        TopicPartition topicPartition = opening.topicPartition();
        Optional<LocalLog> other = logs.disposal()
                .find(topicPartition)
                .filter(local -> !local.topicId().equals(opening.topicId())
                        && !local.topicId().equals(TopicId.ZERO));
        if (other.isPresent()) {
            planner.displace(other.get(), opening.topicId()).execute(logs.disposal(), true);
        }
        PartitionLog opened = logs.create(topicPartition, opening.topicId(), opening.config());
        opened.updateConfig(opening.config());
        Optional<RemoteLogRange> remote =
                Optional.ofNullable(remoteRanges.get(new PartitionId(opening.topicId(), topicPartition.partition())));
        RoleChanges.prepareLog(opened, opening.leadership(), remote);
        PartitionOwner owner = verticles.ownerOf(opening.topicId(), topicPartition.partition());
        return new HostedPartition(
                opened, verticles.budget(), owner, opening.leadership(), holds, verticles.newReaderHold());
    }

    private Future<Void> handToOwners(OpenResult opened) {
        opened.failed().forEach(opening -> {
            failed.put(opening.topicPartition(), opening);
            // Each request starts a leader epoch, and each new epoch causes another attempt to open the log.
            if (opening.leadership().isEligible()) {
                verticles.resignLeadership(
                        opening.topicId(), opening.topicPartition().partition());
            }
        });
        Map<TopicId, List<HostedPartition>> byTopic = new LinkedHashMap<>();
        for (HostedPartition hosted : opened.hosted()) {
            byTopic.computeIfAbsent(hosted.topicId(), id -> new ArrayList<>()).add(hosted);
        }
        opened.hosted().forEach(hosted -> hosted.remoteRange(remoteRange(hosted)));
        byTopic.forEach(hostedPartitions::add);
        // The first command attaches a partition to its owner, which flushes any data found unflushed at startup.
        List<Future<Boolean>> attached = opened.hosted().stream()
                .map(hosted -> hosted.call(control, writer -> true))
                .toList();
        return Future.join(attached).mapEmpty();
    }

    private void retryFailed() {
        if (failed.isEmpty()) {
            return;
        }
        lastImage = lastImage.transform(before -> {
            List<PendingOpen> again = List.copyOf(failed.values());
            failed.clear();
            return openAll(again);
        });
    }
}
