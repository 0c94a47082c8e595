package io.millrace.feature.tiering.backup;

import io.millrace.feature.tiering.s3.ObjectStore;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Sends requests to the bucket. The broker's implementation also tracks the health of remote storage. */
public interface StoreRequests {
    <T> Future<T> execute(Function<ObjectStore, Future<T>> request);

    /** The sizes of all objects with a key prefix, by key. */
    default Future<NavigableMap<String, Long>> sizes(String prefix) {
        NavigableMap<String, Long> sizes = new TreeMap<>();
        Deque<String> tokens = new ArrayDeque<>(List.of(""));
        return Steps.repeatWhile(
                        () -> !tokens.isEmpty(),
                        () -> execute(store -> store.list(prefix, tokens.getFirst()))
                                .map(page -> {
                                    page.objects().forEach(object -> sizes.put(object.key(), object.sizeBytes()));
                                    tokens.removeFirst();
                                    if (!page.next().isEmpty()) {
                                        tokens.add(page.next());
                                    }
                                    return page;
                                }))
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
