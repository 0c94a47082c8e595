package io.millrace.feature.queues.http.dlq;

import io.millrace.feature.queues.http.model.DlqSelection;
import io.millrace.http.ApiRequest;
import io.millrace.http.RequestBodies;
import io.vertx.core.json.JsonObject;

/**
 * Translates the request field {@code records} to its earlier name, {@code letters}. The broker that receives a
 * request does this, because it may forward the request to an older broker that supports only the earlier name.
 * Stateless.
 */
final class RecordsAlias {
    static final String STANDARD = "records";
    static final String EARLIER = "letters";

    private RecordsAlias() {}

    /** Renames the field in a request, after validating it so that an error names the field that the client sent. */
    static ApiRequest withEarlierName(ApiRequest request, DlqSelection selection) {
        DeadLetterSelection.of(selection);
        if (selection.records() == null) {
            return request;
        }
        JsonObject body = RequestBodies.parse(request.body());
        body.put(EARLIER, body.remove(STANDARD));
        return request.withBody(body.toBuffer());
    }
}
