package io.millrace.http;

import io.vertx.core.json.JsonObject;

/**
 * Maps problems to Iceberg REST catalog errors, which let clients distinguish a missing resource from a failure.
 * Stateless.
 */
final class IcebergErrors {
    private IcebergErrors() {}

    static JsonObject of(Problem problem) {
        int status = problem.code().status();
        return new JsonObject()
                .put(
                        "error",
                        new JsonObject()
                                .put("message", problem.detail())
                                .put("type", type(problem.code()))
                                .put("code", status));
    }

    private static String type(ProblemCode code) {
        return switch (code.status()) {
            case 400 -> "BadRequestException";
            case 401 -> "NotAuthorizedException";
            case 403 -> "ForbiddenException";
            case 404 -> code == ProblemCode.NAMESPACE_NOT_FOUND ? "NoSuchNamespaceException" : "NoSuchTableException";
            case 405 -> "UnsupportedOperationException";
            case 429, 503, 504 -> "ServiceUnavailableException";
            default -> "ServiceFailureException";
        };
    }
}
