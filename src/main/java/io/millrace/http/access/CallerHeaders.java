package io.millrace.http.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.http.ApiRequest;
import io.millrace.security.access.Caller;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the caller's identity in the headers of an {@link ApiRequest}, so that it is forwarded to other brokers too.
 * Stateless.
 */
public final class CallerHeaders {
    private static final String PRINCIPAL = "principal";
    private static final String HOST = "client";
    /** A comma-separated list. Names may contain any character, so each is form-encoded. */
    private static final String GROUPS = "groups";

    private CallerHeaders() {}

    public static void write(Caller caller, Map<String, String> headers) {
        headers.put(PRINCIPAL, caller.principal());
        headers.put(HOST, caller.host());
        if (!caller.groups().isEmpty()) {
            headers.put(
                    GROUPS,
                    caller.groups().stream()
                            .map(group -> URLEncoder.encode(group, UTF_8))
                            .collect(Collectors.joining(",")));
        }
    }

    public static Caller read(ApiRequest request) {
        String groups = request.header(GROUPS);
        Set<String> names = groups.isEmpty()
                ? Set.of()
                : Stream.of(groups.split(",", -1))
                        .map(group -> URLDecoder.decode(group, UTF_8))
                        .collect(Collectors.toUnmodifiableSet());
        return new Caller(request.header(PRINCIPAL), request.header(HOST), names);
    }
}
