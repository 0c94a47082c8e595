package io.millrace.metadata.service;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.ViewRegistration;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;

/** Validates what the controller cannot: whether filters compile, and whether they and masks fit their topic. Thread-safe. */
@FunctionalInterface
public interface ViewValidator {
    /** The validator of a build without views. */
    ViewValidator UNAVAILABLE = view -> Future.succeededFuture(
            !view.isView()
                    ? Optional.empty()
                    : Optional.of(new OperationError(
                            Reason.INVALID_CONFIG,
                            "Cannot create or change view " + view.name() + ": this build does not include views.")));

    /** Returns the reason to reject a new or changed view, or the masked fields of a topic. Only its ID, name and configs are set. The caller is authorized. */
    Future<Optional<OperationError>> validate(TopicRegistration view);

    /** Returns a warning if an accepted mask has new fields that no schema or sampled record confirms. Never fails. */
    default Future<Optional<String>> maskWarning(Map<String, String> before, TopicRegistration after) {
        return Future.succeededFuture(Optional.empty());
    }

    /** Returns whether a change of this config must be validated. */
    static boolean covers(String key) {
        return key.equals(ViewRegistration.FILTER)
                || key.equals(ViewRegistration.MASK)
                || key.equals(ViewRegistration.TOPIC_MASK);
    }

    /** Returns whether a topic has anything to validate. */
    static boolean covers(TopicRegistration topic) {
        return topic.isView()
                || !topic.overrides()
                        .getOrDefault(ViewRegistration.TOPIC_MASK, "")
                        .isBlank();
    }
}
