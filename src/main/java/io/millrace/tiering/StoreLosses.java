package io.millrace.tiering;

import io.millrace.cluster.TierKey;
import io.millrace.cluster.TierMark;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.Clock;
import io.millrace.common.RecordAmount;
import io.millrace.config.TopicConfig;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.PartitionDirectory;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.store.Manifest;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What retention would take of topics whose old records are in the object store, if their settings were others; worked out from the lists of
 * objects there. Thread-safe because it has no mutable state.
 */
public final class StoreLosses {
    private final PartitionDirectory directory;
    private final StoreAccess store;
    private final Context control;
    private final BlockingPool files;
    private final Clock clock;

    StoreLosses(PartitionDirectory directory, StoreAccess store, Context control, BlockingPool files, Clock clock) {
        this.directory = directory;
        this.store = store;
        this.control = control;
        this.files = files;
        this.clock = clock;
    }

    /** Of the partitions that are led here, what would go then and stays now; fails when the store cannot be asked. */
    public Future<RecordAmount> expiring(TopicRegistration topic, TopicConfig now, TopicConfig then) {
        List<Future<RecordAmount>> parts = new ArrayList<>();
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            directory
                    .find(topic.id(), partition)
                    .filter(hosted -> hosted.snapshot().closed().isEmpty())
                    .ifPresent(hosted -> parts.add(expiring(hosted, now, then)));
        }
        return Future.all(parts)
                .map(all -> all.<RecordAmount>list().stream().reduce(RecordAmount.NONE, RecordAmount::plus));
    }

    private Future<RecordAmount> expiring(HostedPartition hosted, TopicConfig now, TopicConfig then) {
        Optional<TierMark> mark = hosted.tier().filter(known -> !known.isEmpty());
        return mark.map(known -> list(hosted, known))
                .orElseGet(() -> Future.succeededFuture(Manifest.EMPTY))
                .compose(list -> files.run(() -> {
                    long first = hosted.firstOffset();
                    long end = hosted.log().logEnd().offset();
                    long behind =
                            hosted.log().bytesFrom(mark.map(TierMark::endOffset).orElse(0L));
                    long lost = Math.max(0, keptFrom(hosted, list, then) - keptFrom(hosted, list, now));
                    double bytes =
                            (double) behind + mark.map(TierMark::sizeBytes).orElse(0L);
                    return new RecordAmount(lost, (long) (bytes * lost / Math.max(1, end - first)));
                }));
    }

    private Future<Manifest> list(HostedPartition hosted, TierMark mark) {
        Promise<Manifest> read = Promise.promise();
        TierKey key = new TierKey(hosted.topicId(), hosted.topicPartition().partition());
        control.runOnContext(ignored -> store.list(key, mark).onComplete(read));
        return read.future();
    }

    /** First offset that these settings keep, in the store or on the disk. */
    private long keptFrom(HostedPartition hosted, Manifest list, TopicConfig config) throws IOException {
        long first = hosted.firstOffset();
        long copiedEnd = hosted.tier().map(TierMark::endOffset).orElse(0L);
        long inStore = StoreRetention.startOffset(
                list.segments(), first, hosted.log().bytesFrom(copiedEnd), config, clock.nowMs());
        long localStart;
        long onDisk;
        do { // Files that are in the store go at any moment, and the count must begin where it is added.
            localStart = hosted.log().logStartOffset();
            onDisk = hosted.log()
                    .lookup()
                    .expiring(config, hosted.snapshot().highWatermark().offset())
                    .records();
        } while (localStart != hosted.log().logStartOffset());
        return onDisk == 0 ? inStore : Math.max(inStore, localStart + onDisk);
    }
}
