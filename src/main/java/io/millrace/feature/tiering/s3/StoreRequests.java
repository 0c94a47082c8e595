package io.millrace.feature.tiering.s3;

import io.vertx.core.Future;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Sends requests to the bucket. The broker's implementation also tracks the health of remote storage. */
public interface StoreRequests {
    <T> Future<T> execute(Function<ObjectStore, Future<T>> request);

    /** Lists the objects with a key prefix. */
    default ObjectListing list(String prefix) {
        return new ObjectListing(this, prefix, "");
    }

    /** The sizes of all objects with a key prefix, by key. */
    default Future<NavigableMap<String, Long>> sizes(String prefix) {
        NavigableMap<String, Long> sizes = new TreeMap<>();
        return list(prefix)
                .forEach(object -> sizes.put(object.key(), object.sizeBytes()))
                .map(sizes);
    }

    /** Returns an implementation that sends requests without health tracking. */
    static StoreRequests to(ObjectStore store) {
        return new StoreRequests() {
            @Override
            public <T> Future<T> execute(Function<ObjectStore, Future<T>> request) {
                return request.apply(store);
            }
        };
    }
}
