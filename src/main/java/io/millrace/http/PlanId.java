package io.millrace.http;

import io.millrace.http.spec.Param;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * Ties a change to the objects of its dry run. A plan ID is a digest of their identities, so every broker computes the same one
 * and none stores it. Stateless.
 */
public final class PlanId {
    public static final Param PARAMETER = Param.text(
            "plan_id", "The plan_id of the dry run. The request is rejected if it would now affect other objects");

    /** The description of the response field. */
    public static final String FIELD = "Identifies the affected objects. Pass it as a query parameter after a dry run";

    private PlanId() {}

    /**
     * Returns the ID of a plan, and rejects a request that has another one.
     *
     * @param subject names the objects for the error message
     * @param identities values whose text differs between an object and its successor, and is the same on all brokers
     */
    public static String verify(ApiRequest request, String subject, Object... identities) {
        return require(request, subject, of(identities));
    }

    /** As {@link #verify}, for an ID that is already computed. */
    public static String require(ApiRequest request, String subject, String id) {
        if (!request.queryParameter(PARAMETER.name()).orElse(id).equals(id)) {
            throw new RequestRejectedException(
                    ProblemCode.UNPROCESSABLE,
                    "The request was not carried out, because " + subject
                            + " was changed or created again after the plan was made. Review the current plan.");
        }
        return id;
    }

    public static String of(Object... identities) {
        return UUID.nameUUIDFromBytes(List.of(identities).toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
