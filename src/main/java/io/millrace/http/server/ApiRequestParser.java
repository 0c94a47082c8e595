package io.millrace.http.server;

import io.millrace.common.text.UnreadableTextException;
import io.millrace.common.text.Utf8Transcoder;
import io.millrace.http.ApiRequest;
import io.millrace.http.BodyCharset;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ErrorFormat;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.access.CallerHeaders;
import io.millrace.http.spec.Param;
import io.millrace.http.spec.RouteSpec;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Converts a Vert.x request into the request that a route handles. Stateless. */
final class ApiRequestParser {
    private static final int LONGEST_MARK_BYTES = 4;
    private static final List<String> HEADERS = List.of(
            "content-type",
            "accept",
            "host",
            "forwarded",
            "idempotency-key",
            "deliver-after",
            "deliver-at",
            "x-forwarded-host",
            "x-forwarded-proto",
            "x-forwarded-path",
            "x-forwarded-prefix",
            "x-request-id");

    private ApiRequestParser() {}

    static ApiRequest read(
            RoutingContext context,
            RouteSpec spec,
            ErrorFormat errorFormat,
            Buffer body,
            CallerPermissions callerPermissions) {
        HttpServerRequest request = context.request();
        String mediaType = MediaTypes.essence(Objects.toString(request.getHeader("Content-Type"), ""));
        Buffer text = spec.acceptsBytes() && !MediaTypes.isJson(mediaType) ? body : inUtf8(request, body);
        Map<String, String> headers = new HashMap<>();
        for (String name : HEADERS) {
            String value = request.getHeader(name);
            if (value != null) {
                headers.put(name, value);
            }
        }
        headers.putIfAbsent("host", String.valueOf(request.authority())); // HTTP/2 has no Host header.
        headers.put("scheme", request.isSSL() ? "https" : "http");
        headers.put("dialect", errorFormat.name());
        CallerHeaders.write(HttpAdmission.caller(context), headers);
        return new ApiRequest(
                request.method(),
                request.uri(),
                context.pathParams(),
                query(context.queryParams()),
                headers,
                text,
                callerPermissions);
    }

    /** Editors and tools save JSON in various encodings. */
    private static Buffer inUtf8(HttpServerRequest request, Buffer body) {
        Optional<Charset> declared = BodyCharset.of(request.getHeader("Content-Type"));
        if (Utf8Transcoder.isPlain(body.getBytes(0, Math.min(body.length(), LONGEST_MARK_BYTES)), declared)) {
            return body;
        }
        try {
            return Buffer.buffer(Utf8Transcoder.ofText(declared).all(body.getBytes()));
        } catch (UnreadableTextException unreadable) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_REQUEST, "Failed to read the request body: " + unreadable.getMessage() + ".");
        }
    }

    /** Rejects a query with unknown or repeated parameters. */
    static void checkQuery(MultiMap given, RouteSpec spec) {
        Set<String> known = spec.query().keySet();
        for (String name : given.names()) {
            Param declared = spec.query().get(name);
            if (declared == null) {
                String names = known.isEmpty() ? "none" : String.join(", ", new TreeSet<>(known));
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        "Unknown query parameter '" + name + "'. Valid parameters: " + names + ".");
            }
            if (given.getAll(name).size() > 1 && !declared.isRepeated()) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER, "The parameter '" + name + "' is specified more than once.");
            }
        }
    }

    static Map<String, String> query(MultiMap given) {
        Map<String, String> query = new HashMap<>();
        given.forEach(parameter -> query.put(parameter.getKey(), parameter.getValue()));
        return query;
    }
}
