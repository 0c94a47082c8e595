package io.millrace.coordinator.runtime;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/**
 * The shards of one kind of coordinator on this broker, by partition of the internal topic.
 *
 * <p>Thread-safe; backed by a concurrent map. A shard is never removed once this broker has led it. Each shard tracks
 * whether it is currently serving.
 */
public final class CoordinatorDirectory<E> {
    private final ConcurrentHashMap<Integer, CoordinatorShard<E>> shards = new ConcurrentHashMap<>();

    public Optional<CoordinatorShard<E>> find(int partition) {
        return Optional.ofNullable(shards.get(partition));
    }

    /** Returns a snapshot of all shards, in no particular order. */
    public List<CoordinatorShard<E>> all() {
        return List.copyOf(shards.values());
    }

    CoordinatorShard<E> findOrAdd(int partition, IntFunction<CoordinatorShard<E>> newShard) {
        return shards.computeIfAbsent(partition, newShard::apply);
    }
}
