package io.millrace.metadata;

import io.millrace.common.TopicId;
import java.util.Collection;
import java.util.List;

/**
 * What a topic keeps across its deletions and restores, until it is purged. Immutable.
 *
 * <p>A restore under another name gives a topic a new public ID, which is the only one that clients see. Its logs, remote segments,
 * committed offsets, queue state and table are stored under the ID of its {@link TopicRegistration}, and so follow it without being moved.
 *
 * @param endOffsets the end offset of each partition at the latest restore
 * @param renameOffsets the same at the latest restore under another name; empty if there was none
 * @param views the views that come back with the topic; empty unless it is deleted
 */
public record RestoreState(
        TopicId publicId, List<Long> endOffsets, List<Long> renameOffsets, List<ViewRegistration> views) {
    public RestoreState {
        endOffsets = List.copyOf(endOffsets);
        renameOffsets = List.copyOf(renameOffsets);
        views = List.copyOf(views);
    }

    /** Returns the state of a topic that was never restored. */
    public static RestoreState initial(TopicId id) {
        return new RestoreState(id, List.of(), List.of(), List.of());
    }

    public RestoreState withViews(Collection<ViewRegistration> deleted) {
        return new RestoreState(publicId, endOffsets, renameOffsets, List.copyOf(deleted));
    }

    /** Returns the state after a restore under the same name. */
    public RestoreState restoredAt(List<Long> offsets) {
        return new RestoreState(publicId, offsets, renameOffsets, List.of());
    }

    /** Returns the state after a restore under another name. */
    public static RestoreState renamedAt(List<Long> offsets, TopicId newId) {
        return new RestoreState(newId, offsets, offsets, List.of());
    }
}
