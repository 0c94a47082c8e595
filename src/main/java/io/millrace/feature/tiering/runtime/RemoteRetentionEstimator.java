package io.millrace.feature.tiering.runtime;

import io.millrace.common.Clock;
import io.millrace.common.PartitionId;
import io.millrace.common.RecordAmount;
import io.millrace.common.config.TierSettings;
import io.millrace.common.config.TopicConfig;
import io.millrace.feature.tiering.format.Manifest;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.TopicRegistration;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Estimates from the manifests how much data retention would delete from a tiered topic under a different config.
 * Thread-safe because it has no mutable state.
 */
public final class RemoteRetentionEstimator {
    private final HostedPartitions directory;
    private final StoreAccess store;
    private final Context control;
    private final BlockingPool files;
    private final Clock clock;

    RemoteRetentionEstimator(
            HostedPartitions directory, StoreAccess store, Context control, BlockingPool files, Clock clock) {
        this.directory = directory;
        this.store = store;
        this.control = control;
        this.files = files;
        this.clock = clock;
    }

    /**
     * Returns the additional data that the new config would delete from the partitions that this broker leads. Fails if
     * remote storage is unavailable.
     */
    public Future<RecordAmount> expiring(TopicRegistration topic, TopicConfig now, TopicConfig then) {
        List<Future<RecordAmount>> parts = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            directory
                    .find(topic.id(), partition)
                    .filter(hosted -> hosted.snapshot().clientError().isEmpty())
                    .ifPresent(hosted -> parts.add(expiring(hosted, now, then)));
        }
        return Future.all(parts)
                .map(all -> all.<RecordAmount>list().stream().reduce(RecordAmount.NONE, RecordAmount::plus));
    }

    private Future<RecordAmount> expiring(HostedPartition hosted, TopicConfig now, TopicConfig then) {
        Optional<RemoteLogRange> mark = hosted.remoteRange().filter(known -> !known.isEmpty());
        return mark.map(known -> list(hosted, known))
                .orElseGet(() -> Future.succeededFuture(Manifest.EMPTY))
                .compose(list -> files.run(() -> {
                    long first = hosted.firstOffset();
                    long end = hosted.log().logEnd().offset();
                    long behind = hosted.log()
                            .bytesFrom(mark.map(RemoteLogRange::endOffset).orElse(0L));
                    long lost = Math.max(0, keptFrom(hosted, list, then) - keptFrom(hosted, list, now));
                    double bytes = (double) behind
                            + mark.map(RemoteLogRange::sizeBytes).orElse(0L);
                    return new RecordAmount(lost, (long) (bytes * lost / Math.max(1, end - first)), true);
                }));
    }

    private Future<Manifest> list(HostedPartition hosted, RemoteLogRange mark) {
        Promise<Manifest> read = Promise.promise();
        PartitionId key =
                new PartitionId(hosted.topicId(), hosted.topicPartition().partition());
        control.runOnContext(ignored -> store.readManifest(key, mark).onComplete(read));
        return read.future();
    }

    /** Returns the first offset that the config retains, remotely or locally. */
    private long keptFrom(HostedPartition hosted, Manifest list, TopicConfig config) throws IOException {
        long first = hosted.firstOffset();
        long copiedEnd = hosted.remoteRange().map(RemoteLogRange::endOffset).orElse(0L);
        long inStore = RemoteRetention.startOffset(
                list.segments(), first, hosted.log().bytesFrom(copiedEnd), config, clock.nowMs());
        long localStart = hosted.log().logStartOffset();
        long onDisk = hosted.log()
                .lookup()
                .retainedFrom(
                        config.with(TierSettings.ENABLE_KEY, "false"),
                        hosted.snapshot().highWatermark().offset());
        // Uploaded segments can be deleted at any time, which moves the local start although nothing has expired.
        return onDisk <= Math.max(localStart, copiedEnd) ? inStore : Math.max(inStore, onDisk);
    }
}
