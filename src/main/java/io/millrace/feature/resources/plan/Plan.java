package io.millrace.feature.resources.plan;

import java.util.List;

/**
 * The difference between a file and the cluster. Immutable.
 *
 * @param changes in the order of execution
 * @param errors what the file declares but cannot be done; it has no change
 * @param notices differences that are left as they are
 */
public record Plan(List<Change> changes, List<PlanError> errors, List<String> notices) {

    public boolean isEmpty() {
        return changes.isEmpty() && errors.isEmpty();
    }
}
