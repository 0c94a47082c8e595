package io.millrace.coordinator.group;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.group.common.RebalanceCause;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.ShareGroupEvent;
import io.millrace.coordinator.group.share.ShareGroup;

/** Bumps the epoch of a share group when its members or subscribed topics change. Owned by its coordinator. */
final class ShareEpochs {
    private final TopicCatalog catalog;

    ShareEpochs(TopicCatalog catalog) {
        this.catalog = catalog;
    }

    /** Bumps the group epoch, so that a new target assignment is computed. */
    void bump(ShareGroup group, RebalanceCause cause, DecisionBuilder<GroupEvent> decisionBuilder) {
        group.history().recordCause(cause, decisionBuilder.nowMs());
        group.recordEpochBump(decisionBuilder.nowMs());
        decisionBuilder.emit(new ShareGroupEvent.GroupEpoch(group.groupId(), group.nextEpoch(), hash(group)));
    }

    /** Returns the hash of the current metadata of the group's subscribed topics. */
    long hash(ShareGroup group) {
        return group.subscriptions().hash(catalog);
    }
}
