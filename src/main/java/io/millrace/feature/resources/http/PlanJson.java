package io.millrace.feature.resources.http;

import io.millrace.common.text.OneLine;
import io.millrace.feature.resources.plan.Change;
import io.millrace.feature.resources.plan.Plan;
import io.millrace.feature.resources.plan.PlanError;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * Renders the responses to a submitted file. Immutable.
 *
 * @param file the file's name in messages
 */
record PlanJson(String file) {
    private static final int MAX_ERRORS = 20;

    JsonObject plan(String state, Plan plan) {
        JsonArray changes = new JsonArray();
        for (Change change : plan.changes()) {
            changes.add(new JsonObject()
                    .put("id", change.id())
                    .put("action", change.verb().name().toLowerCase(Locale.ROOT))
                    .put("text", change.text())
                    .put("warnings", change.warnings().stream().map(OneLine::of).toList())
                    .put("needs_confirmation", change.needsConfirmation()));
        }
        return state(state, 0).put("changes", changes).put("notices", plan.notices());
    }

    JsonObject failed(int applied, List<PlanError> errors) {
        List<String> messages =
                errors.stream().limit(MAX_ERRORS).map(error -> error.in(file)).toList();
        return state("failed", applied).put("errors", messages).put("error_count", errors.size());
    }

    JsonObject inProgress(int applied, String message) {
        return state("in_progress", applied).put("message", message);
    }

    JsonObject applied(int applied) {
        return state("applied", applied);
    }

    private static JsonObject state(String state, int applied) {
        return new JsonObject().put("state", state).put("applied", applied);
    }
}
