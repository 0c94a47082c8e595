package io.millrace.coordinator.transaction.service;

import io.millrace.common.Outcome;
import io.millrace.metadata.ChangeKind;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataDelta;
import io.millrace.metadata.SkippedMarkers;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.metadata.runtime.MetadataCommands;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes each list of transaction outcomes that 1.0.0-rc1 starts for a deleted topic, because this broker's coordinators do not add to it.
 * That version trusts an open list to be complete, and would abort a committed transaction without asking. Once the list is closed, it
 * rejects the restore of an open transaction without {@code --allow-missing}, as this version does.
 *
 * <p>Thread-safe because its state is atomic.
 */
public final class OutcomeListCloser implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(OutcomeListCloser.class);
    private static final long RETRY_MS = 200;

    private final Vertx vertx;
    private final ClusterView cluster;
    private final MetadataCommands metadata;
    private final AtomicBoolean submitting = new AtomicBoolean();
    private volatile boolean stopped;

    public OutcomeListCloser(Vertx vertx, ClusterView cluster, MetadataCommands metadata) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.metadata = metadata;
    }

    /** Does not wait for the commit, which needs this image to be applied. */
    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        closeLists(delta.current());
        return Future.succeededFuture();
    }

    public void stop() {
        stopped = true;
    }

    private void closeLists(ClusterImage image) {
        if (stopped || changes(image).isEmpty() || !submitting.compareAndSet(false, true)) {
            return;
        }
        metadata.submit(state -> new Decision<>(changes(state.image()), true)).onComplete(result -> {
            if (!(result.result() instanceof Outcome.Done<?>)) {
                LOG.debug("Failed to close the transaction outcomes of deleted topics. Retrying: {}", result);
            }
            submitting.set(false);
            if (!stopped) {
                vertx.setTimer(RETRY_MS, later -> closeLists(cluster.newestImage()));
            }
        });
    }

    /** After the upgrade is finalized, no broker trusts a list. */
    static List<MetadataChange> changes(ClusterImage image) {
        return image.featureLevel() > ChangeKind.LAST_AUTOMATIC
                ? List.of()
                : image.deletions().skipped().entrySet().stream()
                        .filter(list -> !list.getValue().isClosed())
                        .<MetadataChange>map(
                                list -> new MetadataChange.MarkersSkipped(list.getKey(), List.of(SkippedMarkers.END)))
                        .toList();
    }
}
