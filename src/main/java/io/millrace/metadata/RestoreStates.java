package io.millrace.metadata;

import io.millrace.common.TopicId;
import io.millrace.common.collection.PersistentMap;

/**
 * The {@link RestoreState} of each topic that has one. Immutable.
 *
 * @param swappedIds maps the storage ID of each renamed topic to its public ID, and the reverse
 */
public record RestoreStates(PersistentMap<TopicId, RestoreState> byTopic, PersistentMap<TopicId, TopicId> swappedIds) {
    static final RestoreStates NONE = new RestoreStates(PersistentMap.empty(), PersistentMap.empty());

    public RestoreState of(TopicId id) {
        return byTopic.getOrDefault(id, RestoreState.initial(id));
    }

    /**
     * Converts between storage IDs and public IDs. The ID that clients knew before a rename becomes one under which nothing is stored,
     * and converts back for the error response.
     */
    TopicId swap(TopicId id) {
        return swappedIds.isEmpty() ? id : swappedIds.getOrDefault(id, id);
    }

    RestoreStates with(TopicId id, RestoreState state) {
        PersistentMap<TopicId, TopicId> others = without(id).swappedIds();
        return new RestoreStates(
                byTopic.with(id, state),
                state.publicId().equals(id)
                        ? others
                        : others.with(id, state.publicId()).with(state.publicId(), id));
    }

    RestoreStates without(TopicId id) {
        return new RestoreStates(
                byTopic.without(id), swappedIds.without(swap(id)).without(id));
    }
}
