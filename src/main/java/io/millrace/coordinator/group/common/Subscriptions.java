package io.millrace.coordinator.group.common;

import io.millrace.coordinator.HeapSizes;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * The union of the topic names that the members of a group subscribe to. It is updated when a member changes, so a heartbeat that
 * changes nothing does no work for it. Owned by its group.
 */
public final class Subscriptions {

    private static final long NO_VERSION = -1;
    private static final int NAME_BYTES = HeapSizes.MAP_ENTRY + GroupSizes.TOPIC_IN_SUMMARY;

    private final TreeMap<String, Integer> counts = new TreeMap<>();
    private long hash;
    private long hashedVersion = NO_VERSION;
    private long heapBytes;

    public void add(Collection<String> names) {
        for (String name : names) {
            if (counts.merge(name, 1, Integer::sum) == 1) {
                hashedVersion = NO_VERSION;
                heapBytes += NAME_BYTES;
            }
        }
    }

    /** Removes names, which must have been added before. */
    public void remove(Collection<String> names) {
        for (String name : names) {
            if (counts.computeIfPresent(name, (same, count) -> count == 1 ? null : count - 1) == null) {
                hashedVersion = NO_VERSION;
                heapBytes -= NAME_BYTES;
            }
        }
    }

    public boolean contains(String name) {
        return counts.containsKey(name);
    }

    /** Returns a view of the names. */
    public SortedSet<String> names() {
        return Collections.unmodifiableSortedSet(counts.navigableKeySet());
    }

    /** See {@link TopicCatalog#hashOf}. Computed again only when the names or the catalog have changed. */
    public long hash(TopicCatalog catalog) {
        long version = catalog.version(); // Read first: the catalog may change while the hash is computed.
        if (version != hashedVersion) {
            hash = catalog.hashOf(names());
            hashedVersion = version;
        }
        return hash;
    }

    /** Excludes the strings, which are counted with the members. */
    public long heapBytes() {
        return heapBytes;
    }
}
