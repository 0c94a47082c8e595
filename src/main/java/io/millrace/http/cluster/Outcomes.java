package io.millrace.http.cluster;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import java.util.Collections;
import java.util.List;

/** Utilities for the outcomes of batch requests. Stateless. */
final class Outcomes {
    private Outcomes() {}

    /** Returns the per-item outcomes, or the request's error repeated for every item. */
    static <T> List<Outcome<T>> perItem(Outcome<List<Outcome<T>>> outcome, int count) {
        if (outcome instanceof Outcome.Done<List<Outcome<T>>> done) {
            List<Outcome<T>> outcomes = done.value();
            return outcomes.size() == count
                    ? outcomes
                    : Collections.nCopies(
                            count,
                            Outcome.refused(
                                    OperationError.Reason.UNKNOWN_SERVER_ERROR,
                                    "A broker returned " + outcomes.size() + " results for " + count + " requests."));
        }
        return Collections.nCopies(count, outcome.propagate());
    }
}
