package io.millrace.http.records;

import io.millrace.http.ApiReply;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** How keys and values of records stand in JSON; names and media types are those of the REST proxies for Kafka. */
public enum EmbeddedFormat {
    /** As JSON values; the record holds their text. */
    JSON,
    /** As base64. */
    BINARY,
    /** As strings; the record holds them in UTF-8. */
    TEXT,
    /** As JSON values; the record holds what their schema in Avro makes of them. */
    AVRO,
    /** As JSON values; the record holds what their schema in Protobuf makes of them. */
    PROTOBUF,
    /** As JSON values that fit a JSON Schema; the record holds their text, with the schema's id in front. */
    JSONSCHEMA;

    /** The media type of records in this format. */
    public String mediaType() {
        return "application/vnd.kafka." + lowerName() + ".v2+json";
    }

    /** Whether records name a schema, which says what their bytes are. */
    public boolean hasSchema() {
        return this == AVRO || this == PROTOBUF || this == JSONSCHEMA;
    }

    /** As clients name it: {@code json}, {@code binary}, {@code avro} and so on. */
    public String lowerName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The format by its name, if there is one. */
    public static Optional<EmbeddedFormat> find(String name) {
        return Arrays.stream(values())
                .filter(format -> format.lowerName().equals(name))
                .findFirst();
    }

    /** The format by its name. */
    public static EmbeddedFormat named(String name) {
        return find(name)
                .orElseThrow(() -> new RequestRefused(
                        ProblemCode.BAD_PARAMETER,
                        "Unknown format '" + name
                                + "'. Valid values: json, binary, text, avro, protobuf, jsonschema."));
    }

    /** The format of records in a body; plain JSON means {@link #JSON}. */
    public static EmbeddedFormat ofBody(String mediaType) {
        for (EmbeddedFormat format : values()) {
            if (format.mediaType().equals(mediaType)) {
                return format;
            }
        }
        if (mediaType.equals(ApiReply.JSON) || mediaType.equals(MediaTypes.KAFKA_V2)) {
            return JSON;
        }
        throw new RequestRefused(
                ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                "Records cannot be sent as '" + mediaType + "'. Use " + mediaTypes() + ".");
    }

    /** All media types, for a sentence. */
    public static String mediaTypes() {
        String all = Arrays.stream(values()).map(EmbeddedFormat::mediaType).collect(Collectors.joining(", "));
        int last = all.lastIndexOf(", ");
        return all.substring(0, last) + " or" + all.substring(last + 1);
    }
}
