package io.millrace.feature.resources.plan;

import io.millrace.common.OperationError;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.service.ViewValidator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Validates the filters and masks that a plan creates or changes, which the controller cannot. That reads records, and
 * one apply plans several times, so the accepted filters are remembered. Confined to the {@link ResourceWorker}.
 */
final class ViewChecks {
    /** More than the views with a filter that fit in one file, so that repeated requests always finish. */
    private static final int MAX_REMEMBERED = 100_000;

    private final ViewValidator validator;
    private final ResourceWorker worker;
    private final Set<Long> accepted = new LinkedHashSet<>();

    ViewChecks(ViewValidator validator, ResourceWorker worker) {
        this.validator = validator;
        this.worker = worker;
    }

    /**
     * Returns the plan with an error in place of each change that defines an invalid view.
     *
     * @param before the metadata that the plan is based on
     * @param after the metadata once all of its changes are made
     * @throws PlanIncompleteException if the caller's time is used up
     */
    Plan check(Plan plan, ClusterImage before, ClusterImage after, BooleanSupplier isOverdue) {
        List<Change> valid = new ArrayList<>();
        List<PlanError> errors = new ArrayList<>(plan.errors());
        boolean hasProgressed = false;
        for (Change change : plan.changes()) {
            Optional<TopicRegistration> view = viewDefinedBy(change, after);
            Optional<Long> unknown =
                    view.map(defined -> digest(defined, before)).filter(digest -> !accepted.contains(digest));
            if (unknown.isEmpty()) {
                valid.add(change);
                continue;
            }
            if (hasProgressed && isOverdue.getAsBoolean()) {
                throw new PlanIncompleteException("Checked the filters of the views before "
                        + change.target().name() + ".");
            }
            Optional<OperationError> error = worker.await(() -> validator.validate(view.orElseThrow()));
            if (error.isPresent()) {
                errors.add(new PlanError(change.target(), change.line(), error.get()));
            } else {
                valid.add(change);
                remember(unknown.get());
                hasProgressed = true;
            }
        }
        return new Plan(valid, errors, plan.notices());
    }

    private static Optional<TopicRegistration> viewDefinedBy(Change change, ClusterImage after) {
        String name = change.target().name();
        return change.verb() != Verb.DELETE && change.target().equals(TopicPlanner.target(name))
                ? after.topic(name).filter(ViewValidator::covers)
                : Optional.empty();
    }

    /** A topic that the plan creates has a new ID in every preview, so only that of an existing topic counts. */
    private static long digest(TopicRegistration view, ClusterImage before) {
        String topic = view.overrides().getOrDefault(ViewRegistration.OF, view.name());
        String definition = String.join(
                " ",
                view.name(),
                before.topic(topic).map(found -> found.id().toString()).orElse(""),
                view.overrides().getOrDefault(ViewRegistration.FILTER, ""),
                view.overrides().getOrDefault(ViewRegistration.MASK, ""),
                view.overrides().getOrDefault(ViewRegistration.TOPIC_MASK, ""));
        return ByteBuffer.wrap(PasswordChecks.sha256(definition)).getLong();
    }

    private void remember(long digest) {
        accepted.add(digest);
        if (accepted.size() > MAX_REMEMBERED) {
            accepted.remove(accepted.iterator().next());
        }
    }
}
