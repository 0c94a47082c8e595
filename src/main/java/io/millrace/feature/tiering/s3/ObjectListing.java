package io.millrace.feature.tiering.s3;

import io.millrace.feature.tiering.s3.ObjectStore.ListedObject;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One pass over the objects with a key prefix. An object store may return a short or empty page before the last one, so
 * no method returns a page or a continuation token. Owned by one caller, which runs one operation at a time.
 */
public final class ObjectListing {
    private final StoreRequests requests;
    private final String prefix;
    private final String afterKey;
    private String token = "";
    private boolean finished;

    /** Creates a listing that starts after a key, or at the beginning if that is empty. */
    ObjectListing(StoreRequests requests, String prefix, String afterKey) {
        this.requests = requests;
        this.prefix = prefix;
        this.afterKey = afterKey;
    }

    /** Collects all objects in memory. */
    public Future<List<ListedObject>> toList() {
        List<ListedObject> objects = new ArrayList<>();
        return forEach(objects::add).map(objects);
    }

    /** Visits all objects. */
    public Future<Void> forEach(Consumer<ListedObject> visitor) {
        return forEachBatch(objects -> {
            objects.forEach(visitor);
            return Future.succeededFuture();
        });
    }

    /** Visits all objects in non-empty batches, one batch at a time. The visitor may delete them. */
    public Future<Void> forEachBatch(Function<List<ListedObject>, Future<Void>> visitor) {
        return Steps.repeatWhile(() -> !finished, () -> advance(visitor));
    }

    /** Visits at most one batch, for a scan that is spread over time. The result is true if the scan must continue. */
    public Future<Boolean> advance(Function<List<ListedObject>, Future<Void>> visitor) {
        if (finished) {
            return Future.succeededFuture(false);
        }
        return requests.execute(store -> store.page(prefix, afterKey, token)).compose(page -> {
            token = page.next();
            finished = token.isEmpty();
            return page.objects().isEmpty()
                    ? Future.succeededFuture(!finished)
                    : visitor.apply(page.objects()).map(!finished);
        });
    }
}
