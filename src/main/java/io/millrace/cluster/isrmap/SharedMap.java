package io.millrace.cluster.isrmap;

import java.util.Optional;
import java.util.Set;

/**
 * Port to a map of which every broker has a full copy in memory. Copies converge eventually: a write can be delayed or
 * lost, and a merge after a network partition can restore an older value. Values must not be modified.
 *
 * <p>Implementations are thread-safe. Any method may block, and throws an unchecked exception if the cluster is
 * unavailable.
 */
public interface SharedMap {
    /** Reads the local copy. */
    Optional<byte[]> get(String key);

    /** Returns the keys of the local copy. */
    Set<String> keys();

    void put(String key, byte[] value);

    void remove(String key);
}
