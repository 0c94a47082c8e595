package io.millrace.feature.schemas.http;

import io.millrace.feature.schemas.service.RegistryView;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;

/**
 * Builds the registry's errors for a resource that does not exist, or whose existence is currently unknown. Stateless.
 */
final class RegistryNotFound {
    private RegistryNotFound() {}

    static RequestRejectedException error(RegistryView view, ProblemCode code, String detail) {
        return view.isCurrent()
                ? new RequestRejectedException(code, detail)
                : new RequestRejectedException(
                        ProblemCode.NO_REGISTRY_LEADER,
                        "_schemas currently has no leader, so this broker's view of the registry may be stale. Retry"
                                + " shortly.");
    }
}
