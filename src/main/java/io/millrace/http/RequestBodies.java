package io.millrace.http;

import io.millrace.http.json.ApiJson;
import io.millrace.http.json.InvalidFieldException;
import io.millrace.http.json.RequestValidator;
import io.millrace.http.spec.Param;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;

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

    /** Returns whether a request leaves out an {@link OptionalBody}. */
    public static boolean omits(Buffer body, Class<?> type) {
        if (!type.isAnnotationPresent(OptionalBody.class)) {
            return false;
        }
        JsonObject object = body.toString().stripLeading().startsWith("{") ? parse(body) : new JsonObject();
        return RequestValidator.unknownFields(object, type).containsAll(object.fieldNames());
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
                    invalid.getMessage() + dryRunHint(object));
        } catch (IllegalArgumentException failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof RequestRejectedException rejected) {
                    throw rejected;
                }
            }
            throw failure;
        }
    }

    /** Returns advice to append to an error if the body has a {@code dry_run} field, and otherwise an empty string. */
    public static String dryRunHint(JsonObject body) {
        return body.containsKey(Param.DRY_RUN.name()) ? DRY_RUN_HINT : "";
    }
}
