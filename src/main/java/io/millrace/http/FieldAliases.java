package io.millrace.http;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds the preferred name of each legacy field to the responses of one route. Handlers and the messages between brokers
 * use only the legacy names, so the response is the same when an older broker supplies part of it. Immutable.
 */
public final class FieldAliases {
    /** The keys of this object are chosen by clients, and are not field names. */
    private static final String CLIENT_TAGS = "tags";

    private static final ApiDescriptions DESCRIPTIONS = ApiDescriptions.read();

    private final Map<String, String> preferredNames;

    private FieldAliases(Map<String, String> preferredNames) {
        this.preferredNames = preferredNames;
    }

    /** Returns the aliases that the OpenAPI document lists for a route. */
    public static FieldAliases of(Route route) {
        return of(route.spec().summary().isEmpty() ? route.method().name() + " " + route.path() : "");
    }

    static FieldAliases of(String operation) {
        return new FieldAliases(DESCRIPTIONS.preferredNames(operation));
    }

    /** Returns the reply with the aliases at every depth. The replies of routes without aliases are not parsed. */
    public ApiReply addTo(ApiReply reply) {
        if (preferredNames.isEmpty() || !reply.mediaType().equals(ApiReply.JSON)) {
            return reply;
        }
        Object body = reply.body().toJsonValue();
        addWithin(body);
        return ApiReply.of(reply.status(), reply.mediaType(), Json.encodeToBuffer(body));
    }

    private void addWithin(@Nullable Object value) {
        if (value instanceof JsonArray array) {
            array.forEach(this::addWithin);
        } else if (value instanceof JsonObject object) {
            for (String name : List.copyOf(object.fieldNames())) {
                if (!name.equals(CLIENT_TAGS)) {
                    addWithin(object.getValue(name));
                }
                String preferred = preferredNames.get(name);
                if (preferred != null && !object.containsKey(preferred)) {
                    object.put(preferred, object.getValue(name));
                }
            }
        }
    }
}
