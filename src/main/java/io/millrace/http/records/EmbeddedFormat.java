package io.millrace.http.records;

import io.millrace.http.ApiReply;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** How record keys and values are embedded in JSON. The names and media types are those of the Kafka REST proxies. */
public enum EmbeddedFormat {
    /** JSON values, stored as text. */
    JSON,
    /** Base64-encoded bytes. */
    BINARY,
    /** Strings, stored as UTF-8. */
    TEXT,
    /** JSON values, serialized with an Avro schema. */
    AVRO,
    /** JSON values, serialized with a Protobuf schema. */
    PROTOBUF,
    /** JSON values that conform to a JSON Schema, stored as text prefixed with the schema ID. */
    JSONSCHEMA;

    /** The media type of records in this format. */
    public String mediaType() {
        return "application/vnd.kafka." + lowerName() + ".v2+json";
    }

    /** Returns whether records in this format refer to a schema. */
    public boolean hasSchema() {
        return this == AVRO || this == PROTOBUF || this == JSONSCHEMA;
    }

    /** Returns the name that clients use: {@code json}, {@code binary}, {@code avro} and so on. */
    public String lowerName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the format with this name, if any. */
    public static Optional<EmbeddedFormat> find(String name) {
        return Arrays.stream(values())
                .filter(format -> format.lowerName().equals(name))
                .findFirst();
    }

    /** Returns the format with this name. */
    public static EmbeddedFormat named(String name) {
        return find(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        "Unknown format '" + name
                                + "'. Valid values: json, binary, text, avro, protobuf, jsonschema."));
    }

    /** Returns the format for a body's media type. Plain JSON means {@link #JSON}. */
    public static EmbeddedFormat ofBody(String mediaType) {
        for (EmbeddedFormat format : values()) {
            if (format.mediaType().equals(mediaType)) {
                return format;
            }
        }
        if (mediaType.equals(ApiReply.JSON) || mediaType.equals(MediaTypes.KAFKA_V2)) {
            return JSON;
        }
        throw new RequestRejectedException(
                ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                "Records cannot be sent as '" + mediaType + "'. Use " + mediaTypes() + ".");
    }

    /** Lists all media types, for error messages. */
    public static String mediaTypes() {
        String all = Arrays.stream(values()).map(EmbeddedFormat::mediaType).collect(Collectors.joining(", "));
        int last = all.lastIndexOf(", ");
        return all.substring(0, last) + " or" + all.substring(last + 1);
    }
}
