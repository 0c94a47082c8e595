package io.millrace.metadata.quorum;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The positions of the most recently appended entries, used to determine the outcome of this node's proposals. Confined
 * to its owner.
 */
public final class RecentEntryIds {
    private static final int CAPACITY = 64;

    private final Deque<EntryId> entryIds = new ArrayDeque<>();

    void add(EntryId entryId) {
        entryIds.removeIf(
                other -> other.version() >= entryId.version()); // a new term may overwrite uncommitted entries
        entryIds.addLast(entryId);
        if (entryIds.size() > CAPACITY) {
            entryIds.removeFirst();
        }
    }

    void replaceBy(List<EntryId> others) {
        entryIds.clear();
        others.forEach(this::add);
    }

    /** Returns the position of the entry with this version; empty if it is too old. */
    Optional<EntryId> at(long version) {
        return entryIds.stream().filter(entryId -> entryId.version() == version).findFirst();
    }

    public List<EntryId> toList() {
        return List.copyOf(entryIds);
    }
}
