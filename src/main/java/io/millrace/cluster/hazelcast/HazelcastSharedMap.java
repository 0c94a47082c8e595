package io.millrace.cluster.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.replicatedmap.ReplicatedMap;
import io.millrace.cluster.isrmap.SharedMap;
import java.util.Optional;
import java.util.Set;

/**
 * The ISR map's entries in a Hazelcast replicated map. Thread-safe because that is.
 *
 * <p>Keys are strings and values are byte arrays, so no Java deserialization is involved. The map has Hazelcast's
 * default config, which brokers that do not know the map also apply to their copy.
 */
final class HazelcastSharedMap implements SharedMap {
    private static final String NAME = "millrace.isr";

    private final HazelcastInstance instance;

    HazelcastSharedMap(HazelcastInstance instance) {
        this.instance = instance;
    }

    /** Looked up on use, so that creating the map is not part of the broker's startup. */
    private ReplicatedMap<String, byte[]> map() {
        return instance.getReplicatedMap(NAME);
    }

    @Override
    public Optional<byte[]> get(String key) {
        return Optional.ofNullable(map().get(key));
    }

    @Override
    public Set<String> keys() {
        return Set.copyOf(map().keySet().stream().toList());
    }

    @Override
    public void put(String key, byte[] value) {
        map().put(key, value);
    }

    @Override
    public void remove(String key) {
        map().remove(key);
    }
}
