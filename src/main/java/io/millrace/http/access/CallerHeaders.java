package io.millrace.http.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.http.ApiRequest;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.TokenScope;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final String GROUPS = "groups";
    private static final String TOKEN_ID = "token id";
    private static final String TOKEN_OPERATIONS = "token operations";
    private static final String TOKEN_TOPICS = "token topics";
    private static final String TOKEN_GROUPS = "token groups";

    private CallerHeaders() {}

    public static void write(Caller caller, Map<String, String> headers) {
        headers.put(PRINCIPAL, caller.principal());
        headers.put(HOST, caller.host());
        if (!caller.groups().isEmpty()) {
            headers.put(GROUPS, join(caller.groups()));
        }
        caller.scope().ifPresent(scope -> {
            headers.put(TOKEN_ID, scope.tokenId());
            headers.put(
                    TOKEN_OPERATIONS,
                    join(scope.operations().stream().map(Operation::name).toList()));
            headers.put(TOKEN_TOPICS, join(scope.topics()));
            headers.put(TOKEN_GROUPS, join(scope.groups()));
        });
    }

    public static Caller read(ApiRequest request) {
        return read(request.headers());
    }

    public static Caller read(Map<String, String> headers) {
        Optional<TokenScope> scope = Optional.of(headers.getOrDefault(TOKEN_ID, ""))
                .filter(id -> !id.isEmpty())
                .map(id -> new TokenScope(
                        id,
                        split(headers.getOrDefault(TOKEN_OPERATIONS, "")).stream()
                                .map(Operation::valueOf)
                                .toList(),
                        split(headers.getOrDefault(TOKEN_TOPICS, "")),
                        split(headers.getOrDefault(TOKEN_GROUPS, ""))));
        return new Caller(
                headers.getOrDefault(PRINCIPAL, ""),
                headers.getOrDefault(HOST, ""),
                Set.copyOf(split(headers.getOrDefault(GROUPS, ""))),
                scope);
    }

    /** Names may contain any character, so each is form-encoded. */
    private static String join(Collection<String> names) {
        return names.stream().map(name -> URLEncoder.encode(name, UTF_8)).collect(Collectors.joining(","));
    }

    private static List<String> split(String header) {
        return header.isEmpty()
                ? List.of()
                : Stream.of(header.split(",", -1))
                        .map(name -> URLDecoder.decode(name, UTF_8))
                        .toList();
    }
}
