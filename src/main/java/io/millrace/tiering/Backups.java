package io.millrace.tiering;

import io.millrace.cluster.ClusterImage;
import io.millrace.cluster.ClusterState;
import io.millrace.cluster.ClusterView;
import io.millrace.cluster.InternalTopics;
import io.millrace.cluster.PartitionRegistration;
import io.millrace.cluster.controller.Decision;
import io.millrace.cluster.journal.MetadataCopy;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.PartitionDirectory;
import io.millrace.store.ObjectNames;
import io.millrace.store.s3.ObjectStore.Listed;
import io.millrace.store.s3.StoreFailure;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps in the object store what a restore needs beside the segments of tiered topics: the metadata, which the controller copies, and the
 * compacted logs, which their leaders copy. One thing after the other, and again after a pause.
 *
 * <p>Owned by the context that made it.
 */
final class Backups {
    private static final Logger log = LoggerFactory.getLogger(Backups.class);

    /** Copies of the metadata that are kept. */
    private static final int KEPT = 3;

    private final Vertx vertx;
    private final Context control;
    private final PartitionDirectory directory;
    private final ClusterView cluster;
    private final TierTools tools;
    private final Map<HostedPartition, LeaderBackup> leaders = new HashMap<>();
    private final Promise<Void> ended = Promise.promise();
    private long copiedVersion = -1;
    private long sweepMs;
    private boolean underWay;
    private boolean stopped;

    /** Of single logs, by their leaders, and of the whole, by this. */
    private final Holdups<Object> holdups;

    Backups(Vertx vertx, Context control, PartitionDirectory directory, ClusterView cluster, TierTools tools) {
        this.vertx = vertx;
        this.control = control;
        this.directory = directory;
        this.cluster = cluster;
        this.tools = tools;
        this.holdups = new Holdups<>(tools.clock());
        this.sweepMs = tools.clock().monotonicMs() + tools.orphanAgeMs() / 24;
    }

    /** Copies at once and after each pause; never where that is negative. */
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
        logs().compose(done -> metadata()).compose(done -> sweep()).onComplete(done -> {
            underWay = false;
            if (stopped) {
                ended.tryComplete();
                return;
            }
            if (done.succeeded()) {
                holdups.remove(this);
            } else if (holdups.add(
                    this, "the cluster", String.valueOf(done.cause().getMessage()))) {
                log.warn(
                        "What a restore needs is copied to the object store later: {}",
                        done.cause().getMessage());
            }
            vertx.setTimer(Math.max(1, intervalMs), ignored -> repeat(intervalMs));
        });
    }

    /** Before the metadata: whoever finds a topic there finds its records too. */
    private Future<Void> logs() {
        ClusterImage image = cluster.image();
        Set<HostedPartition> here = new HashSet<>();
        for (HostedPartition hosted : directory.all()) {
            if (isKept(hosted) && isLed(image, hosted)) {
                here.add(hosted);
                leaders.computeIfAbsent(hosted, first -> new LeaderBackup(hosted, tools));
            }
        }
        leaders.keySet().retainAll(here);
        Set<Object> present = new HashSet<>(leaders.values());
        present.add(this);
        holdups.keepOnly(present::contains);
        Future<Void> all = Future.succeededFuture();
        for (LeaderBackup leader : List.copyOf(leaders.values())) {
            all = all.compose(before -> stopped ? Future.failedFuture("the node stops") : leader.round())
                    .onSuccess(copied -> holdups.remove(leader))
                    .recover(failed -> passOver(leader, failed));
        }
        return all;
    }

    /** One log that cannot be read keeps nobody else from being copied; a store that is away does. */
    private Future<Void> passOver(LeaderBackup leader, Throwable failed) {
        if (stopped || (failed instanceof StoreFailure && !StoreFailure.ofObject(failed))) {
            return Future.failedFuture(failed);
        }
        if (holdups.add(leader, leader.toString(), String.valueOf(failed.getMessage()))) {
            log.warn("{} is copied for a restore later: {}", leader, failed.getMessage());
        }
        return Future.succeededFuture();
    }

    /** What a restore would find older than it should; empty as a rule. Any thread. */
    Optional<String> complaint() {
        return holdups.complaint("Copies for a restore, or deletions of old ones, fail for");
    }

    /** Compacted logs, and what share groups have settled. */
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
                .run(() -> Buffer.buffer(MetadataCopy.toBytes(state)))
                .compose(bytes -> tools.store().ask(store -> store.put(key, bytes)))
                .onSuccess(written -> copiedVersion = version)
                .compose(written -> tools.store().ask(store -> store.list(folder, "")))
                .compose(page -> {
                    List<String> keys =
                            page.objects().stream().map(Listed::key).sorted().toList();
                    return delete(keys.subList(0, Math.max(0, keys.size() - KEPT)));
                });
    }

    /** Deletes the copies of topics that are gone, as seldom as other things are looked for that were left behind. */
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
            ClusterImage image =
                    cluster.image(); // Newer than the page: what is in the one is in the other, or was deleted.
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
        Future<Void> deleted = Future.succeededFuture();
        if (tools.mayDelete().getAsBoolean()) {
            for (String key : keys) {
                deleted = deleted.compose(before -> tools.store().ask(store -> store.delete(key)));
            }
        }
        return deleted;
    }

    /** Begins nothing any more; completes when what is under way has ended. */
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
