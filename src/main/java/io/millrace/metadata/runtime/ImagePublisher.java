package io.millrace.metadata.runtime;

import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.DeletionImage;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.DeletedTopicCleared;
import io.millrace.metadata.delta.MetadataDelta;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes metadata on this broker: lets each listener apply a new image in turn, then makes the image visible to
 * readers. Owned by the controller's worker, except that any thread may read the image.
 */
final class ImagePublisher {
    private static final Logger LOG = LoggerFactory.getLogger(ImagePublisher.class);

    private final int nodeId;
    private final boolean clustered;
    private final List<ImageListener> listeners;
    private final Set<MetadataChange> cleared = new LinkedHashSet<>();
    /** The deleted topics in the previous state. Empty before the first state. */
    private Optional<DeletionImage> deletedBefore = Optional.empty();

    private Future<Void> inProgress = Future.succeededFuture();
    private volatile ClusterImage image;

    ImagePublisher(int nodeId, boolean clustered, List<ImageListener> listeners, ClusterImage first) {
        this.nodeId = nodeId;
        this.clustered = clustered;
        this.listeners = new ArrayList<>(listeners);
        this.image = first;
    }

    ClusterImage image() {
        return image;
    }

    void add(ImageListener listener) {
        listeners.add(listener);
    }

    boolean publishing() {
        return !inProgress.isComplete();
    }

    /** Completes when every listener has applied, or failed to apply, the last published image. */
    Future<Void> whenApplied() {
        return inProgress;
    }

    /** Returns the changes still to be committed to record that this broker has removed deleted topics. */
    List<MetadataChange> cleared() {
        return List.copyOf(cleared);
    }

    /** Records that these changes have been committed. */
    void markCommitted(List<MetadataChange> committed) {
        committed.forEach(cleared::remove);
    }

    /** Completes on the worker once this broker has applied the state. Listener failures are logged. */
    Future<Void> publish(ContextInternal worker, ClusterState state) {
        MetadataDelta delta = MetadataDelta.between(image, state.image());
        Future<Void> told = Future.succeededFuture();
        for (ImageListener listener : listeners) {
            told = told.transform(before -> {
                Future<Void> own = listener.onImage(delta); // Runs even if an earlier listener failed.
                return before.failed() ? own.transform(done -> Future.failedFuture(before.cause())) : own;
            });
        }
        Promise<Boolean> done = worker.promise();
        told.onComplete(result -> {
            if (result.failed()) {
                LOG.error(
                        "Metadata version {} is committed, but this broker failed to apply all of it",
                        state.image().version(),
                        result.cause());
            }
            done.complete(result.succeeded());
        });
        inProgress = done.future().map(allActed -> {
            image = state.image();
            DeletionImage deleted = image.deletions();
            if (allActed) {
                deletedBefore.ifPresentOrElse(
                        before -> recordCleared(before, deleted), () -> recordClearedAtStartup(deleted));
            }
            deletedBefore = Optional.of(deleted);
            return null;
        });
        return inProgress;
    }

    /** A cluster goes on deleting topics while this broker starts. A listener removes their logs with the first image. */
    private void recordClearedAtStartup(DeletionImage deleted) {
        if (clustered) {
            deleted.holders().keySet().forEach(id -> recordCleared(id, DeletionImage.NONE, deleted));
        }
    }

    /** Includes topics that were created and deleted between two images, and so never existed on this broker. */
    private void recordCleared(DeletionImage before, DeletionImage deleted) {
        PersistentMap.copyOf(deleted.holders())
                .forEachPutSince(
                        PersistentMap.copyOf(before.holders()), (id, holders) -> recordCleared(id, before, deleted));
        deleted.restorableChangedSince(before).forEach(id -> recordCleared(id, before, deleted));
    }

    private void recordCleared(TopicId id, DeletionImage before, DeletionImage deleted) {
        if (deleted.awaitsErasure(id, nodeId) && !before.awaitsErasure(id, nodeId)) {
            cleared.add(new DeletedTopicCleared(id, nodeId));
        }
    }
}
