package io.millrace.testkit;

import io.millrace.cluster.isrmap.SharedMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A shared map with a single copy, for brokers in one process. It counts what is written. Thread-safe. */
public class FakeSharedMap implements SharedMap {
    private final Map<String, byte[]> entries = new ConcurrentHashMap<>();
    private final AtomicLong puts = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();

    @Override
    public Optional<byte[]> get(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    @Override
    public Set<String> keys() {
        return Set.copyOf(entries.keySet());
    }

    @Override
    public void put(String key, byte[] value) {
        puts.incrementAndGet();
        bytes.addAndGet(value.length);
        entries.put(key, value);
    }

    @Override
    public void remove(String key) {
        entries.remove(key);
    }

    /** Returns the number of writes since the last call. */
    public long takePuts() {
        return puts.getAndSet(0);
    }

    /** Returns the size of the values written since the last call. */
    public long takeBytes() {
        return bytes.getAndSet(0);
    }
}
