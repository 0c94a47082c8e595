package io.millrace.feature.views;

import io.millrace.common.Outcome;
import io.millrace.common.ReaderId;
import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.ViewImage;
import io.millrace.partition.HostedPartition;
import io.millrace.partition.service.FetchCommand;
import io.millrace.partition.service.FetchCommand.PartitionRead;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.FetchPurpose;
import io.millrace.partition.service.FetchService;
import io.millrace.partition.service.FetchedPartition;
import io.millrace.partition.service.ViewReader;
import io.millrace.partition.waiting.PartitionSnapshot;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Serves the fetches that include a view, and passes all others on without allocating anything. Thread-safe. */
final class ViewFetchService implements ViewReader {
    private static final int MAX_LOOKAHEADS = 100;
    private static final int LOOKAHEAD_MS = 1_000;

    private final FetchService logs;
    private final ClusterView cluster;
    private final ServedViews views;
    private final ViewRuntime runtime;
    private final Context context;
    private final Set<PartitionRead> lookaheads = ConcurrentHashMap.newKeySet();

    ViewFetchService(FetchService logs, ClusterView cluster, ServedViews views, ViewRuntime runtime) {
        this.logs = logs;
        this.cluster = cluster;
        this.views = views;
        this.runtime = runtime;
        this.context = runtime.vertx().getOrCreateContext();
    }

    @Override
    public Future<List<Outcome<FetchedPartition>>> fetch(FetchCommand command) {
        ClusterImage image = cluster.image();
        return includesView(image.views(), command.reads())
                ? new ViewFetch(command, logs, image, views, runtime).start()
                : logs.fetch(command);
    }

    private static boolean includesView(ViewImage image, List<PartitionRead> reads) {
        if (image.byId().isEmpty()) {
            return false;
        }
        for (int index = 0; index < reads.size(); index++) {
            PartitionRead read = reads.get(index);
            if (image.find(read.topicId(), read.topic()) != null) {
                return true;
            }
        }
        return false;
    }

    @Override
    public long skipGap(TopicId viewId, int partition, long offset) {
        ServedView view = views.find(viewId);
        Optional<HostedPartition> hosted =
                view == null ? Optional.empty() : runtime.partitions().find(view.topicId(), partition);
        if (view == null || hosted.isEmpty()) {
            return offset;
        }
        PartitionSnapshot snapshot = hosted.get().snapshot();
        long from = Math.max(offset, hosted.get().firstOffset());
        long next = gapEnd(view, partition, snapshot, from);
        // Monitoring must not download from remote storage.
        if (next < snapshot.lastStable().offset() && from >= snapshot.logStartOffset()) {
            lookAhead(new PartitionRead(viewId, "", partition, from, 1, -1, -1));
        }
        return next;
    }

    @Override
    public boolean isGap(TopicId viewId, int partition, long start, long endExclusive) {
        ServedView view = views.find(viewId);
        return view != null
                && runtime.partitions()
                        .find(view.topicId(), partition)
                        .filter(hosted -> gapEnd(view, partition, hosted.snapshot(), start) >= endExclusive)
                        .isPresent();
    }

    private long gapEnd(ServedView view, int partition, PartitionSnapshot snapshot, long from) {
        return Stream.of(FetchIsolation.HIGH_WATERMARK, FetchIsolation.LAST_STABLE_OFFSET)
                .map(isolation -> new KnownGaps.Key(view.program().version(), partition, isolation))
                .flatMap(key -> views.gaps().at(key, from, snapshot.leaderEpoch(), runtime.schemaRevision()).stream())
                .mapToLong(KnownGaps.Gap::endExclusive)
                .max()
                .orElse(from);
    }

    /** Reads up to the next matching record, which leaves the gap before it in {@link KnownGaps}. */
    private void lookAhead(PartitionRead read) {
        if (lookaheads.size() < MAX_LOOKAHEADS && lookaheads.add(read)) {
            FetchCommand command = new FetchCommand(
                    FetchIsolation.LAST_STABLE_OFFSET,
                    1,
                    1,
                    LOOKAHEAD_MS,
                    List.of(read),
                    Optional.empty(),
                    FetchPurpose.VIEW,
                    ReaderId.MONITOR);
            context.runOnContext(_ -> fetch(command).onComplete(ended -> lookaheads.remove(read)));
        }
    }
}
