package io.millrace.feature.resources.plan;

import io.millrace.common.Outcome;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.QueueRegistry;
import io.millrace.feature.SubjectRegistry;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Problems;
import io.millrace.http.dependents.TopicDependent;
import io.millrace.http.dependents.TopicDependents;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.controller.Controller;
import io.millrace.metadata.controller.Decision;
import io.millrace.metadata.service.ViewValidator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Compares a file with the cluster. It runs the controller's own decisions on a copy of the metadata, so that a plan
 * fails where the commit would. Confined to the {@link ResourceWorker}.
 */
public final class Planner {
    private final BrokerServices services;
    private final ResourceWorker worker;
    private final Supplier<Controller> controllers;
    private final Optional<SubjectRegistry> registry;
    private final Optional<QueueRegistry> queues;
    private final ViewChecks views;
    private final TopicDependents dependents;
    private final PasswordChecks passwords = new PasswordChecks();

    /**
     * Creates a planner.
     *
     * @param controllers creates a controller for one preview, because the broker's belongs to another thread
     * @param registry empty if this build has no schema registry
     * @param queues empty if this build has no queues
     */
    public Planner(
            BrokerServices services,
            ResourceWorker worker,
            Supplier<Controller> controllers,
            Optional<SubjectRegistry> registry,
            Optional<QueueRegistry> queues,
            ViewValidator views,
            TopicDependents dependents) {
        this.dependents = dependents;
        this.services = services;
        this.worker = worker;
        this.controllers = controllers;
        this.registry = registry;
        this.queues = queues;
        this.views = new ViewChecks(views, worker);
    }

    /**
     * Returns the plan. What can cost the caller its access comes last.
     *
     * @throws RequestRejectedException if the metadata is unavailable
     */
    public Plan plan(PlanRequest request) {
        ClusterState state =
                Problems.valueOf(worker.await(() -> services.metadata().submit(now -> new Decision<>(List.of(), now))));
        Draft draft = new Draft(request, state.image());
        draft.file().warnings().forEach(draft::notice);
        UserPlanner users = new UserPlanner(draft, passwords, services, worker);
        Optional<QueuePlanner> queuePlanner =
                queues.map(found -> new QueuePlanner(draft, found, worker, permissions(draft)));
        queuePlanner.ifPresentOrElse(
                QueuePlanner::expand,
                () -> draft.file()
                        .queues()
                        .orElse(List.of())
                        .forEach(queue -> draft.error(new PlanError(
                                QueuePlanner.target(queue.name()), queue.line(), "This build has no queues."))));
        new TopicPlanner(draft, services.config()).createAndGrow();
        new ConfigPlanner(draft, services.config()).plan();
        SchemaPlanner.plan(draft, registry, worker);
        QuotaPlanner.plan(draft);
        queuePlanner.ifPresent(QueuePlanner::plan);
        noteDependents(draft, TopicPruner.plan(draft));
        Optional<Change> ownUser = users.planOthers();
        new AclPlanner(draft, services.access()).plan();
        ownUser.ifPresent(draft::add);
        return preview(draft.toPlan(), state, request.isOverdue());
    }

    private CallerPermissions permissions(Draft draft) {
        return draft.request().isUnrestricted()
                ? CallerPermissions.INTERNAL
                : CallerPermissions.of(draft.request().caller(), services.access());
    }

    /** Views are omitted, because the plan deletes them explicitly. */
    private void noteDependents(Draft draft, List<TopicRegistration> deleted) {
        if (deleted.isEmpty()) {
            return;
        }
        CallerPermissions caller = permissions(draft);
        worker.await(() -> dependents.of(deleted, caller)).stream()
                .filter(dependent -> dependent.kind() != TopicDependent.Kind.VIEW)
                .map(TopicDependent::planLine)
                .distinct()
                .forEach(draft::notice);
    }

    private Plan preview(Plan plan, ClusterState initial, BooleanSupplier isOverdue) {
        Controller controller = controllers.get();
        List<Change> possible = new ArrayList<>();
        List<PlanError> errors = new ArrayList<>(plan.errors());
        ClusterState state = initial;
        for (Batch batch : Batch.of(plan.changes())) {
            if (batch.call().isPresent()) {
                possible.addAll(batch.changes());
                continue;
            }
            Decision<List<Outcome<?>>> decision = batch.decide(controller, state);
            state = state.apply(decision.changes());
            for (int index = 0; index < batch.changes().size(); index++) {
                Change change = batch.changes().get(index);
                PlanError.of(change, decision.reply().get(index))
                        .ifPresentOrElse(errors::add, () -> possible.add(change));
            }
        }
        Plan checked =
                views.check(new Plan(possible, errors, plan.notices()), initial.image(), state.image(), isOverdue);
        return new Plan(
                checked.changes(),
                checked.errors().stream()
                        .sorted(Comparator.comparingInt(PlanError::line))
                        .toList(),
                checked.notices());
    }
}
