package io.millrace.feature.iceberg.http;

import io.millrace.http.ApiReply;
import io.millrace.http.ErrorFormat;
import io.millrace.http.Problem;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The errors for table files that cannot be served. Stateless. */
final class FileErrors {
    private static final Logger log = LoggerFactory.getLogger(FileErrors.class);

    private FileErrors() {}

    static void respond(HttpServerRequest request, Throwable failure) {
        HttpServerResponse response = request.response();
        if (response.headWritten() || response.closed()) {
            return;
        }
        Problem problem;
        if (failure instanceof RequestRejectedException refused) {
            problem = refused.problem();
        } else {
            log.error("{} {} failed", request.method(), request.path(), failure);
            problem = new Problem(
                    ProblemCode.INTERNAL, "The request failed with an internal error. See the broker log for details.");
        }
        response.setStatusCode(problem.code().status());
        if (request.method().equals(HttpMethod.HEAD)) {
            response.end();
            return;
        }
        ApiReply reply = problem.toReply(ErrorFormat.STORE);
        response.putHeader("Content-Type", reply.mediaType()).end(reply.body());
    }
}
