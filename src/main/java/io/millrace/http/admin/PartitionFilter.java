package io.millrace.http.admin;

import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.PartitionRegistration;

/** A filter for partition lists. */
enum PartitionFilter {
    ALL,
    UNDER_REPLICATED,
    UNDER_MIN_ISR,
    LEADERLESS,
    REASSIGNING,
    NOT_PREFERRED;

    static PartitionFilter of(ApiRequest request) {
        String name = request.queryParameter("state").orElse("all");
        for (PartitionFilter filter : values()) {
            if (filter.name().equalsIgnoreCase(name)) {
                return filter;
            }
        }
        throw new RequestRejectedException(
                ProblemCode.BAD_PARAMETER,
                "Invalid parameter state=" + name
                        + ". Valid values: all, under_replicated, under_min_isr, leaderless, reassigning, not_preferred.");
    }

    boolean matches(PartitionRegistration partition, int minInsyncReplicas) {
        return switch (this) {
            case ALL -> true;
            case UNDER_REPLICATED -> PartitionState.isUnderReplicated(partition);
            case UNDER_MIN_ISR ->
                partition.hasLeader() && partition.isr().size() < partition.effectiveMinIsr(minInsyncReplicas);
            case LEADERLESS -> !partition.hasLeader();
            case REASSIGNING -> partition.reassigning();
            case NOT_PREFERRED ->
                partition.leader() != partition.targetReplicas().get(0);
        };
    }

    /** Whether an empty result would read as good health. */
    boolean isAboutHealth() {
        return this == UNDER_REPLICATED || this == UNDER_MIN_ISR || this == LEADERLESS;
    }
}
