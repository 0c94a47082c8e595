package io.millrace.metadata.quorum;

import io.millrace.common.Invariants;
import io.millrace.metadata.ClusterState;
import java.util.List;
import java.util.Set;

/**
 * The state that results from replaying a metadata log. Immutable.
 *
 * @param last the position of the last entry
 * @param voters the voter set after that entry
 */
public record MetadataLogState(EntryId last, Set<Integer> voters, ClusterState state) {
    /** The controller ID before the first controller election. */
    public static final int NO_CONTROLLER = -1;

    /** The state of an empty log. */
    public static final MetadataLogState EMPTY =
            new MetadataLogState(EntryId.NONE, Set.of(), ClusterState.empty(NO_CONTROLLER));

    public MetadataLogState {
        voters = Set.copyOf(voters);
        Invariants.check(
                last.version() == state.image().version(),
                "log version=%d image version=%d",
                last.version(),
                state.image().version());
    }

    /**
     * Returns whether the log is empty. Its node may have lost its disk, including entries that it had acknowledged, so
     * it does not count toward a majority until it has caught up.
     */
    public boolean isEmpty() {
        return last.equals(EntryId.NONE);
    }

    /** Returns the state after these consecutive entries. */
    public MetadataLogState withAll(List<Entry> entries) {
        MetadataLogState next = this;
        for (Entry entry : entries) {
            next = next.with(entry);
        }
        return next;
    }

    /** Returns the state after one more entry. */
    public MetadataLogState with(Entry entry) {
        Invariants.check(entry.base().equals(last), "%s does not follow %s", entry.id(), last);
        return new MetadataLogState(entry.id(), entry.votersAfter(), state.apply(entry.changes()));
    }
}
