package io.millrace.cluster.quorum;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The positions of the most recently appended entries, used to determine the outcome of this node's proposals. Confined
 * to its owner.
 */
public final class RecentStamps {
    private static final int CAPACITY = 64;

    private final Deque<Stamp> stamps = new ArrayDeque<>();

    void add(Stamp stamp) {
        stamps.removeIf(other -> other.version() >= stamp.version()); // a new term may overwrite uncommitted entries
        stamps.addLast(stamp);
        if (stamps.size() > CAPACITY) {
            stamps.removeFirst();
        }
    }

    void replaceBy(List<Stamp> others) {
        stamps.clear();
        others.forEach(this::add);
    }

    /** Returns the position of the entry with this version; empty if it is too old. */
    Optional<Stamp> at(long version) {
        return stamps.stream().filter(stamp -> stamp.version() == version).findFirst();
    }

    public List<Stamp> toList() {
        return List.copyOf(stamps);
    }
}
