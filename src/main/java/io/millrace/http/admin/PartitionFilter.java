package io.millrace.http.admin;

import io.millrace.http.ApiRequest;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.PartitionRegistration;

/** A filter for partition lists. */
enum PartitionFilter {
    ALL,
    UNDER_REPLICATED,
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
                        + ". Valid values: all, under_replicated, leaderless, reassigning, not_preferred.");
    }

    boolean matches(ClusterImage image, PartitionRegistration partition) {
        return switch (this) {
            case ALL -> true;
            case UNDER_REPLICATED -> PartitionState.isUnderReplicated(partition);
            case LEADERLESS -> !partition.hasLeader();
            case REASSIGNING -> partition.reassigning();
            case NOT_PREFERRED ->
                partition.leader() != partition.targetReplicas().get(0);
        };
    }

    /** Whether an empty result would read as good health. */
    boolean isAboutHealth() {
        return this == UNDER_REPLICATED || this == LEADERLESS;
    }
}
