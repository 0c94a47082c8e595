package io.millrace.feature.queues.http.dlq;

import io.millrace.http.ApiHandler;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * Translates between the JSON field {@code records} and its earlier name, {@code letters}. The broker that receives a
 * request does this, because it may forward the request to an older broker that supports only the earlier name.
 * Stateless.
 */
final class RecordsAlias {
    static final String STANDARD = "records";
    static final String EARLIER = "letters";

    private RecordsAlias() {}

    /** Accepts a selection of DLQ records under either name, and reports counts under both. */
    static ApiHandler selecting(ApiHandler handler) {
        return counting(request -> handler.handle(withEarlierName(request)));
    }

    /** Reports counts of DLQ records under both names. */
    static ApiHandler counting(ApiHandler handler) {
        return request -> handler.handle(request).map(reply -> {
            if (!reply.mediaType().equals(ApiReply.JSON)) {
                return reply;
            }
            JsonObject body = reply.body().toJsonObject();
            addCounts(body);
            return ApiReply.of(reply.status(), reply.mediaType(), body.toBuffer());
        });
    }

    private static ApiRequest withEarlierName(ApiRequest request) {
        JsonObject body = request.json().whole();
        if (!body.containsKey(STANDARD)) {
            return request;
        }
        DeadLetterSelection.read(
                request.json()); // Validate first, so that an error names the field that the client sent.
        body.put(EARLIER, body.remove(STANDARD));
        return new ApiRequest(
                request.method(),
                request.target(),
                request.path(),
                request.query(),
                request.headers(),
                body.toBuffer(),
                request.permissions());
    }

    private static void addCounts(Object value) {
        if (value instanceof JsonArray array) {
            array.forEach(RecordsAlias::addCounts);
        } else if (value instanceof JsonObject object) {
            object.forEach(field -> addCounts(field.getValue()));
            if (object.getValue(EARLIER) instanceof Number count) {
                object.put(STANDARD, count);
            }
        }
    }
}
