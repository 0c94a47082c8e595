package io.millrace.feature.resources.http;

import io.millrace.common.text.OneLine;
import io.millrace.feature.resources.plan.Plan;
import io.millrace.feature.resources.plan.PlanError;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import java.util.List;
import java.util.Locale;

/** The plan for a submitted file, or the progress of applying it. Immutable. */
public record ApplyResponse(
        @OneOf({"planned", "unconfirmed", "in_progress", "applied", "failed"})
        String state,

        @Doc("Number of changes that were applied") int applied,
        List<PlannedChange> changes,
        List<String> notices,
        List<String> errors,
        int errorCount,
        String message) {
    private static final int MAX_ERRORS = 20;

    public record PlannedChange(
            String id,
            @OneOf({"create", "update", "delete"}) String action,
            String text,
            List<String> warnings,
            boolean needsConfirmation) {}

    static ApplyResponse plan(String state, Plan plan) {
        List<PlannedChange> changes = plan.changes().stream()
                .map(change -> new PlannedChange(
                        change.id(),
                        change.verb().name().toLowerCase(Locale.ROOT),
                        change.text(),
                        change.warnings().stream().map(OneLine::of).toList(),
                        change.needsConfirmation()))
                .toList();
        return new ApplyResponse(state, 0, changes, plan.notices(), List.of(), 0, "");
    }

    static ApplyResponse failed(String file, int applied, List<PlanError> errors) {
        List<String> messages =
                errors.stream().limit(MAX_ERRORS).map(error -> error.in(file)).toList();
        return new ApplyResponse("failed", applied, List.of(), List.of(), messages, errors.size(), "");
    }

    static ApplyResponse inProgress(int applied, String message) {
        return new ApplyResponse("in_progress", applied, List.of(), List.of(), List.of(), 0, message);
    }

    public static ApplyResponse completed(int applied, List<PlannedChange> changes, List<String> notices) {
        return new ApplyResponse("applied", applied, changes, notices, List.of(), 0, "");
    }
}
