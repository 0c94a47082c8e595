package io.millrace.feature.resources.runtime;

import io.millrace.common.Outcome;
import io.millrace.common.config.key.ConfigTable;
import io.millrace.feature.BrokerServices;
import io.millrace.feature.resources.plan.Action;
import io.millrace.feature.resources.plan.Batch;
import io.millrace.feature.resources.plan.Change;
import io.millrace.feature.resources.plan.Change.Verb;
import io.millrace.feature.resources.plan.PlanError;
import io.millrace.feature.resources.plan.ResourceWorker;
import io.millrace.feature.resources.plan.Target;
import io.millrace.http.RoutePermission;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.controller.AlterConfig;
import io.millrace.metadata.controller.ConfigOperation;
import io.millrace.metadata.controller.CreateTopic;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditAction;
import io.millrace.security.audit.AuditKind;
import io.millrace.security.audit.AuditOutcome;
import io.millrace.security.audit.AuditedApi;
import io.millrace.security.audit.AuditedCaller;
import io.millrace.security.audit.ConfigChangeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Carries out the changes of a plan and records them in the audit log. Confined to the {@link ResourceWorker}. */
public final class Applier {
    private final BrokerServices services;
    private final ResourceWorker worker;

    /**
     * The result of one run. Immutable.
     *
     * @param finished false if changes were left for a later run
     */
    public record Result(List<Change> done, List<PlanError> errors, boolean finished) {}

    public Applier(BrokerServices services, ResourceWorker worker) {
        this.services = services;
        this.worker = worker;
    }

    /**
     * Applies changes in order. A failed change does not stop the others, except that nothing is deleted after it.
     *
     * @param api the name of the operation in the audit log
     * @param isOverdue whether to leave the remaining changes for a later run
     */
    public Result apply(List<Change> changes, AuditedCaller caller, String api, BooleanSupplier isOverdue) {
        List<Change> done = new ArrayList<>();
        List<PlanError> errors = new ArrayList<>();
        boolean canPause = false;
        boolean hasFailedUpsert = false;
        for (Batch batch : Batch.of(changes)) {
            if (canPause && isOverdue.getAsBoolean()) {
                return new Result(done, errors, false);
            }
            Change first = batch.changes().get(0);
            if (hasFailedUpsert && first.verb() == Verb.DELETE) {
                break;
            }
            List<Outcome<?>> outcomes = run(batch);
            for (int index = 0; index < outcomes.size(); index++) {
                Change change = batch.changes().get(index);
                Optional<PlanError> error = PlanError.of(change, outcomes.get(index));
                error.ifPresentOrElse(errors::add, () -> done.add(change));
                hasFailedUpsert |= error.isPresent() && change.verb() != Verb.DELETE;
                audit(caller, api, change, error);
            }
            // Between two ACL changes, the caller may lack the permission to send the next request.
            canPause = !done.isEmpty() && !first.target().type().equals(Target.ACL);
        }
        return new Result(done, errors, true);
    }

    private List<Outcome<?>> run(Batch batch) {
        if (batch.call().isPresent()) {
            return List.of(batch.call().get().work().get());
        }
        Outcome<List<Outcome<?>>> committed =
                worker.await(() -> services.metadata().submit(state -> batch.decide(services.decisions(), state)));
        return committed instanceof Outcome.Done<List<Outcome<?>>> done
                ? done.value()
                : Collections.nCopies(batch.changes().size(), committed);
    }

    private void audit(AuditedCaller caller, String api, Change change, Optional<PlanError> error) {
        RoutePermission permission = change.permission();
        String type = change.target().type();
        boolean isAdmin = permission.kind() == ResourceKind.CLUSTER && !type.equals("topic");
        AuditedApi audited = new AuditedApi(
                isAdmin ? AuditKind.ADMIN : AuditKind.MANAGEMENT,
                activity(type, change.verb()),
                api,
                permission.operation(),
                permission.kind(),
                type.equals(Target.ACL) ? Target.USER : type);
        AuditOutcome outcome = error.map(
                        failed -> AuditOutcome.failed(failed.error().reason().name()))
                .orElse(AuditOutcome.SUCCESS);
        services.auditLog()
                .record(caller, new AuditAction(audited, change.target().name(), auditedDetail(change), outcome), "");
    }

    private static Activity activity(String type, Verb verb) {
        if (type.equals(Target.ACL)) {
            return verb == Verb.CREATE ? Activity.RIGHT_GRANTED : Activity.RIGHT_REVOKED;
        }
        boolean isUser = type.equals(Target.USER);
        return switch (verb) {
            case CREATE -> isUser ? Activity.USER_CREATED : Activity.CREATED;
            case UPDATE -> isUser ? Activity.PASSWORD_CHANGED : Activity.UPDATED;
            case DELETE -> isUser ? Activity.USER_DELETED : Activity.DELETED;
        };
    }

    /** The plan shows the filter of a view to its author, but the audit log has other readers. */
    private static String auditedDetail(Change change) {
        List<ConfigOperation> configs = List.of();
        if (change.action() instanceof Action.Metadata<?> metadata) {
            if (metadata.command() instanceof AlterConfig alter) {
                configs = alter.operations();
            } else if (metadata.command() instanceof CreateTopic create) {
                configs = create.configs();
            }
        }
        return configs.stream().noneMatch(config -> config.key().equals(ViewRegistration.FILTER))
                ? change.detail()
                : configs.stream()
                        .map(config -> ConfigChangeFormatter.format(
                                ConfigTable.TOPIC.find(config.key()),
                                config.key(),
                                config.value().orElse(null)))
                        .collect(Collectors.joining(", "));
    }
}
