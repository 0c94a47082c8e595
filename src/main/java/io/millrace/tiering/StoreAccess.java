package io.millrace.tiering;

import io.millrace.cluster.TierKey;
import io.millrace.cluster.TierMark;
import io.millrace.store.Manifest;
import io.millrace.store.ObjectNames;
import io.millrace.store.StoredSegment;
import io.millrace.store.UnreadableObjectException;
import io.millrace.store.s3.ObjectStore;
import io.millrace.store.s3.StoreFailure;
import io.millrace.tiering.backup.StoreRequests;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The bucket as the parts of a node use it, for one of them: so that uploads and reads do not wait for each other. Immutable. */
final class StoreAccess implements StoreRequests {
    private static final int MAX_LIST_BYTES = 64 << 20;

    private final ObjectStore store;
    private final Optional<ObjectStore> hasty;
    private final Supplier<ObjectNames> names;
    private final StoreHealth health;
    private final StoreTrial trial;

    StoreAccess(ObjectStore store, Supplier<ObjectNames> names, StoreHealth health, StoreTrial trial) {
        this(store, Optional.empty(), names, health, trial);
    }

    private StoreAccess(
            ObjectStore store,
            Optional<ObjectStore> hasty,
            Supplier<ObjectNames> names,
            StoreHealth health,
            StoreTrial trial) {
        this.store = store;
        this.hasty = hasty;
        this.names = names;
        this.health = health;
        this.trial = trial;
    }

    /**
     * The same, but each question goes first over connections that are soon given up. What hangs then waits beside its like, and holds up
     * nothing that the store answers.
     */
    StoreAccess firstOver(ObjectStore hastyStore) {
        return new StoreAccess(store, Optional.of(hastyStore), names, health, trial);
    }

    /** Asks the store, and takes note of how it is. A failure is about the store, or about one object where others can be used. */
    @Override
    public <T> Future<T> ask(Function<ObjectStore, Future<T>> question) {
        return ask(question, question);
    }

    /** The same, for one who asks in haste in one way and with patience in another. */
    <T> Future<T> ask(Function<ObjectStore, Future<T>> inHaste, Function<ObjectStore, Future<T>> withPatience) {
        return hasty.map(first -> inHaste.apply(first)
                        .recover(cause ->
                                StoreFailure.temporary(cause) ? withPatience.apply(store) : Future.failedFuture(cause)))
                .orElseGet(() -> withPatience.apply(store))
                .onSuccess(answer -> {
                    if (health.trouble().isPresent()) {
                        trial.run(); // It may do some things and not others.
                    }
                })
                .recover(this::judge);
    }

    private <T> Future<T> judge(Throwable cause) {
        Optional<StoreFailure> alone = cause instanceof StoreFailure failure ? failure.alone() : Optional.empty();
        if (alone.isEmpty() || health.trouble().isPresent()) {
            health.failedAtWork(cause);
            return Future.failedFuture(cause);
        }
        return trial.run().transform(tried -> {
            if (tried.succeeded()) {
                return Future.failedFuture(alone.get());
            }
            Throwable ofStore = tried.cause() instanceof StoreFailure ? tried.cause() : cause;
            health.failed(ofStore);
            return Future.failedFuture(ofStore);
        });
    }

    ObjectNames names() {
        return names.get();
    }

    String folder(TierKey partition) {
        return names.get().folder(partition);
    }

    /** Where the copy of a compacted log is. */
    String backups(TierKey partition) {
        return names.get().backups(partition);
    }

    /** Where the copies of all compacted logs are. */
    String backups() {
        return names.get().backups();
    }

    /** Where the copies of the metadata are. */
    String metadata() {
        return names.get().metadata();
    }

    String key(TierKey partition, StoredSegment segment) {
        return folder(partition) + ObjectNames.segment(segment);
    }

    /** The list that a mark speaks of. */
    Future<Manifest> list(TierKey partition, TierMark mark) {
        String key = folder(partition) + ObjectNames.manifest(mark);
        return ask(open -> open.read(key, MAX_LIST_BYTES)).compose(bytes -> {
            try {
                return Future.succeededFuture(Manifest.of(bytes.getBytes()));
            } catch (UnreadableObjectException broken) {
                return Future.failedFuture(
                        StoreFailure.spoilt("Object " + key + " is unreadable: " + broken.getMessage() + "."));
            }
        });
    }
}
