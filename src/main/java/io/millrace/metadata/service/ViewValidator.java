package io.millrace.metadata.service;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.Optional;

/** Validates what the controller cannot: whether a view's filter compiles and fits its topic. Thread-safe. */
@FunctionalInterface
public interface ViewValidator {
    /** The validator of a build without views. */
    ViewValidator UNAVAILABLE = view -> Future.succeededFuture(Optional.of(new OperationError(
            Reason.INVALID_CONFIG,
            "Cannot create or change view " + view.name() + ": this build does not include views.")));

    /** Returns the reason to reject a new or changed view. Only its ID, name and configs are set. The caller is authorized. */
    Future<Optional<OperationError>> validate(TopicRegistration view);
}
