package io.millrace.feature.tiering.s3;

import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.Map;

/**
 * A request for an object, or for the bucket if the key is empty. Immutable.
 *
 * @param headers the headers, with lower-case names
 */
record StoreRequest(HttpMethod method, String key, Map<String, String> query, Map<String, String> headers) {
    StoreRequest {
        query = Map.copyOf(query);
        headers = Map.copyOf(headers);
    }

    static StoreRequest of(HttpMethod method, String key) {
        return new StoreRequest(method, key, Map.of(), Map.of());
    }

    StoreRequest withQuery(String name, String value) {
        Map<String, String> more = new HashMap<>(query);
        more.put(name, value);
        return new StoreRequest(method, key, more, headers);
    }

    StoreRequest with(String header, String value) {
        return with(Map.of(header, value));
    }

    StoreRequest with(Map<String, String> added) {
        Map<String, String> more = new HashMap<>(headers);
        more.putAll(added);
        return new StoreRequest(method, key, query, more);
    }
}
