package io.millrace.feature.schemas.http;

import io.millrace.feature.schemas.coordinator.RegistryResult;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;

/** Maps registry rejections to the error codes that its clients expect. This is the only place that does so. */
final class RegistryProblems {
    private RegistryProblems() {}

    /** Returns a successful result or throws the rejection, which the resource's caller turns into a response. */
    static <T> T valueOf(RegistryResult<T> registryResult) {
        return switch (registryResult) {
            case RegistryResult.Success<T> granted -> granted.value();
            case RegistryResult.Rejected<T> denied ->
                throw new RequestRejectedException(code(denied.errorCode()), denied.message());
        };
    }

    private static ProblemCode code(RegistryResult.ErrorCode fault) {
        return switch (fault) {
            case SUBJECT_NOT_FOUND -> ProblemCode.SUBJECT_NOT_FOUND;
            case VERSION_NOT_FOUND -> ProblemCode.VERSION_NOT_FOUND;
            case SUBJECT_SOFT_DELETED -> ProblemCode.SUBJECT_DELETED;
            case SUBJECT_NOT_SOFT_DELETED -> ProblemCode.SUBJECT_NOT_DELETED;
            case VERSION_SOFT_DELETED -> ProblemCode.VERSION_DELETED;
            case VERSION_NOT_SOFT_DELETED -> ProblemCode.VERSION_NOT_DELETED;
            case NOT_CONFIGURED -> ProblemCode.NO_COMPATIBILITY;
            case NO_MODE -> ProblemCode.NO_MODE;
            case INCOMPATIBLE -> ProblemCode.INCOMPATIBLE_SCHEMA;
            case INVALID_SCHEMA -> ProblemCode.INVALID_SCHEMA;
            case INVALID_SUBJECT -> ProblemCode.INVALID_SUBJECT;
            case NOT_PERMITTED -> ProblemCode.NOT_PERMITTED;
            case REFERENCED -> ProblemCode.REFERENCED;
            case ID_DOES_NOT_MATCH -> ProblemCode.ID_DOES_NOT_MATCH;
            case TOO_LARGE -> ProblemCode.SCHEMA_TOO_LARGE;
            case CONTEXT_NOT_EMPTY -> ProblemCode.CONTEXT_NOT_EMPTY;
            case OUTDATED -> ProblemCode.REGISTRY_TIMED_OUT;
            case NO_LEADER -> ProblemCode.NO_REGISTRY_LEADER;
            case STORE -> ProblemCode.REGISTRY_STORE;
        };
    }
}
