package io.millrace.coordinator.group;

import io.millrace.common.Invariants;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.HeapShare;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.TimerKey;
import io.millrace.coordinator.group.command.GroupCommand;
import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.GroupTimer;
import io.millrace.coordinator.group.common.MemberIds;
import io.millrace.coordinator.group.common.ShareTimings;
import io.millrace.coordinator.group.common.StreamsSettings;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.migration.Groups;
import java.util.random.RandomGenerator;

/**
 * The group coordinator for one partition of {@code __consumer_offsets}. Handles {@code GroupCommand}s. Owned by the
 * shard's worker.
 */
public final class GroupCoordinator implements Coordinator<GroupEvent> {
    /** The part of {@code heap.groups.max.bytes} that is reserved for existing groups. */
    public static final int RESERVED_PERCENT = 10;

    private final Groups groups = new Groups();
    private final GroupRouter router;
    private final HeapShare share;
    private final GroupHeap heap;

    /**
     * Creates an empty coordinator.
     *
     * @param random the source of member IDs
     */
    public GroupCoordinator(
            GroupSettings settings,
            ConsumerTimings timings,
            ShareTimings shareTimings,
            StreamsSettings streams,
            TopicCatalog topics,
            RandomGenerator random,
            CoordinatorHeap nodeHeap) {
        this.share = nodeHeap.open();
        this.heap = new GroupHeap(groups, share);
        ShareEpochs epochs = new ShareEpochs(topics);
        SharePartitionLifecycle sharePartitionLifecycle = new SharePartitionLifecycle(groups, topics, epochs);
        ShareGroups shares = new ShareGroups(
                groups, topics, shareTimings, settings.share().maxSize(), epochs, sharePartitionLifecycle);
        this.router = new GroupRouter(
                settings,
                timings,
                groups,
                topics,
                new MemberIds(random),
                shares,
                sharePartitionLifecycle,
                streams,
                share);
    }

    @Override
    public <R> Decision<GroupEvent> decide(Command<R> command, ReplyToken<R> replyTo, long nowMs) {
        Invariants.check(command instanceof GroupCommand, "not a group command: %s", command);
        DecisionBuilder<GroupEvent> decisionBuilder = new DecisionBuilder<>(nowMs, groups::apply);
        GroupCommand<R> ofGroups = (GroupCommand<R>) command;
        heap.admit(ofGroups)
                .ifPresentOrElse(
                        full -> decisionBuilder.reject(replyTo, full),
                        () -> ofGroups.dispatch(router, replyTo, decisionBuilder));
        return finish(decisionBuilder);
    }

    @Override
    public Decision<GroupEvent> onTimer(TimerKey timer, long nowMs) {
        DecisionBuilder<GroupEvent> decisionBuilder = new DecisionBuilder<>(nowMs, groups::apply);
        router.onTimer((GroupTimer) timer, decisionBuilder);
        return finish(decisionBuilder);
    }

    @Override
    public void apply(GroupEvent event) {
        groups.apply(event);
        updateHeapUsage();
    }

    @Override
    public Decision<GroupEvent> onLoaded(long nowMs) {
        DecisionBuilder<GroupEvent> decisionBuilder = new DecisionBuilder<>(nowMs, groups::apply);
        share.onLoaded();
        router.onLoaded(decisionBuilder);
        return finish(decisionBuilder);
    }

    @Override
    public void onUnloaded() {
        share.release();
    }

    private void updateHeapUsage() {
        groups.drainChanged(groupId -> {
            heap.changed(groupId);
            router.changed(groupId);
        });
        heap.publish();
    }

    private Decision<GroupEvent> finish(DecisionBuilder<GroupEvent> decisionBuilder) {
        updateHeapUsage();
        return decisionBuilder.build();
    }

    /** Returns the durable state, for comparing two state machines. */
    Groups groups() {
        return groups;
    }
}
