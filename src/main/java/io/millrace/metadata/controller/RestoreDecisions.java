package io.millrace.metadata.controller;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.DeletedTopicForgotten;
import io.millrace.metadata.MetadataChange.RestoreStateChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicSoftDeleted;
import io.millrace.metadata.MetadataChange.ViewChanged;
import io.millrace.metadata.RestoreState;
import io.millrace.metadata.SoftDeletedTopic;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.placement.PlacementPlanner;
import io.millrace.metadata.controller.placement.ReplicaPlacement;
import io.millrace.metadata.controller.placement.TopicRestorePlan;
import io.millrace.metadata.internaltopic.InternalTopics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides how a deleted topic is restored. Owned by the controller's worker, as its index of names is. */
record RestoreDecisions(TopicNameIndex names) {
    /** The topic keeps its storage ID. See {@link RestoreState}. */
    Decision<Outcome<TopicRestorePlan>> restore(ClusterState state, RestoreTopic command) {
        String name = command.name();
        Outcome<List<SoftDeletedTopic>> found = SoftDeleteDecisions.find(state.image(), name, command.id());
        if (found instanceof Outcome.Refused<?>) {
            return new Decision<>(List.of(), found.propagate());
        }
        SoftDeletedTopic deleted = found.orElseThrow().get(0);
        TopicId id = deleted.topic().id();
        String newName = command.newName().orElse(name);
        if (newName.equals(name) && state.image().topic(name).isPresent()) {
            return reject(
                    Reason.TOPIC_ALREADY_EXISTS,
                    "Topic " + name
                            + " already exists. Restore the deleted topic under a different name, or delete the"
                            + " existing topic first.");
        }
        if (!newName.equals(name) && (InternalTopics.contains(newName) || InternalTopics.isReplayed(newName))) {
            return reject(
                    Reason.INVALID_TOPIC,
                    "The name " + newName + " is reserved for an internal topic. Choose a different name.");
        }
        Optional<OperationError> unusable = TopicDecisions.validateName(state.image(), names, newName);
        if (unusable.isPresent()) {
            return new Decision<>(List.of(), new Outcome.Refused<>(unusable.get()));
        }
        Optional<String> unfinished = deleted.logsKept() ? Optional.empty() : state.unfinishedDeletion(id, name);
        if (unfinished.isPresent()) {
            return reject(Reason.INVALID_REQUEST, unfinished.get());
        }
        if (PlacementPlanner.of(state.image()).available().isEmpty()) {
            return reject(
                    Reason.INVALID_REQUEST, "No broker is currently available to host " + name + ". Retry later.");
        }
        ReplicaPlacement placement = new ReplicaPlacement(state.image());
        TopicRestorePlan plan = TopicRestorePlan.of(
                state.image(), deleted, newName, command.reports(), partition -> placement.restore(newName, partition));
        if (!plan.missing().isEmpty() && !command.allowMissing()) {
            return reject(
                    Reason.INVALID_REQUEST,
                    "The topic was not restored, because it may be incomplete. "
                            + plan.missing().get(0) + ".");
        }
        return commit(state, plan, name);
    }

    private Decision<Outcome<TopicRestorePlan>> commit(ClusterState state, TopicRestorePlan plan, String oldName) {
        TopicRegistration topic = plan.topic();
        TopicId id = topic.id();
        boolean renamed = !topic.name().equals(oldName);
        List<MetadataChange> changes = new ArrayList<>(plan.copyDenials(state.image(), oldName));
        changes.addAll(List.of(
                new DeletedTopicForgotten(id), new TopicCreated(topic), new TopicSoftDeleted(id, Optional.empty())));
        RestoreState before = state.image().deletions().states().of(id);
        changes.add(new RestoreStateChanged(
                id,
                renamed
                        ? RestoreState.renamedAt(plan.endOffsets(), plan.publicId())
                        : before.restoredAt(plan.endOffsets())));
        List<String> views = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (ViewRegistration view : before.views()) {
            if (view.name().equals(topic.name())
                    || TopicDecisions.validateName(state.image(), names, view.name())
                            .isPresent()) {
                warnings.add("The view " + view.name() + " is not restored, because its name is in use.");
            } else {
                Map<String, String> configs = new HashMap<>(view.overrides());
                configs.put(ViewRegistration.OF, topic.name());
                views.add(view.name());
                changes.add(new ViewChanged(new ViewRegistration(view.id(), view.name(), id, configs)));
            }
        }
        return new Decision<>(changes, Outcome.done(plan.withViews(views, warnings)));
    }

    private static Decision<Outcome<TopicRestorePlan>> reject(Reason reason, String message) {
        return new Decision<>(List.of(), Outcome.refused(reason, message));
    }
}
