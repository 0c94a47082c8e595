package io.millrace.cluster.register;

import io.millrace.metadata.quorum.Entry;
import io.millrace.metadata.quorum.EntryId;
import java.util.Optional;

/** Port to the head register. Each call results in exactly one call to {@link RegisterOrdering#onHead}. */
public interface HeadPort {
    void read();

    /**
     * Replaces the register's entry by compare-and-set.
     *
     * @param expected the position of the entry that the register must hold; empty if the register must be empty
     */
    void swap(Optional<EntryId> expected, Entry update);
}
