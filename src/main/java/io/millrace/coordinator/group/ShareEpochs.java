package io.millrace.coordinator.group;

import io.millrace.coordinator.Turn;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent;
import io.millrace.coordinator.group.share.ShareGroup;
import io.millrace.coordinator.group.shared.RebalanceCause;
import io.millrace.coordinator.group.shared.TopicCatalog;

/**
 * Moves the epochs of share groups: with their members, and with the topics that these subscribe to. Owned by its coordinator.
 */
final class ShareEpochs {
    private final TopicCatalog catalog;

    ShareEpochs(TopicCatalog catalog) {
        this.catalog = catalog;
    }

    /** The group has changed: it needs a new target. */
    void bump(ShareGroup group, RebalanceCause cause, Turn<GroupEvent> turn) {
        group.history().note(cause, turn.nowMs());
        group.changed(turn.nowMs());
        turn.emit(new ShareGroupEvent.GroupEpoch(group.groupId(), group.nextEpoch(), hash(group)));
    }

    /** Of the topics that a group subscribes to, as they are now. */
    long hash(ShareGroup group) {
        return group.subscriptions().hash(catalog);
    }
}
