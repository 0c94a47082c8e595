package io.millrace.http;

import io.millrace.http.json.ApiJson;
import io.millrace.http.json.InvalidFieldException;
import io.millrace.http.json.RequestValidator;
import io.millrace.http.spec.Param;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.function.Predicate;

/** Parses JSON request bodies and binds them to records. Stateless. */
public final class RequestBodies {
    private static final String DRY_RUN_HINT = " For a dry run, add ?dry_run=true to the URL.";

    private RequestBodies() {}

    /** Parses a body. An empty body is treated as an empty object. */
    public static JsonObject parse(Buffer body) {
        if (body.length() == 0) {
            return new JsonObject();
        }
        try {
            if (Json.decodeValue(body) instanceof JsonObject object) {
                return object;
            }
        } catch (DecodeException malformed) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_JSON, "The request body is not valid JSON: " + JsonSyntaxError.of(malformed) + ".");
        }
        throw new RequestRejectedException(ProblemCode.BAD_JSON, "The request body must be a JSON object.");
    }

    /** Binds a body. The record's constructor may reject it by throwing {@link RequestRejectedException}. */
    public static <T> T bind(Buffer body, Class<T> type, boolean ignoreUnknown) {
        JsonObject object = parse(body);
        try {
            RequestValidator.check(object, type, ignoreUnknown);
            return ApiJson.convert(object, type);
        } catch (InvalidFieldException invalid) {
            throw new RequestRejectedException(
                    invalid.isUnknown() ? ProblemCode.UNKNOWN_FIELD : ProblemCode.UNPROCESSABLE,
                    invalid.getMessage() + hint(object));
        } catch (IllegalArgumentException failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof RequestRejectedException rejected) {
                    throw rejected;
                }
            }
            throw failure;
        }
    }

    /** Rejects a body with unknown fields as {@link #bind} does, and leaves any other body to its handler. */
    static void rejectUnknownFields(Buffer body, Class<?> type) {
        if (!RequestValidator.unknownFields(parse(body), type).isEmpty()) {
            bind(body, type, false);
        }
    }

    /** Rejects the matching fields of a body that the route does not read. */
    static void rejectFields(Buffer body, Predicate<String> rejected) {
        JsonObject object = parse(body);
        object.fieldNames().stream().filter(rejected).findFirst().ifPresent(name -> {
            throw new RequestRejectedException(
                    ProblemCode.UNKNOWN_FIELD,
                    "Unknown field '" + name + "' in the request body. This route takes no body." + hint(object));
        });
    }

    private static String hint(JsonObject body) {
        return body.containsKey(Param.DRY_RUN.name()) ? DRY_RUN_HINT : "";
    }
}
