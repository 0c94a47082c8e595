package io.millrace.http;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The error format that a client expects. The two supported Kafka REST proxy APIs conflict on the same paths, so the
 * {@code Accept} header selects the format: each proxy's documentation tells clients to send different media types.
 */
public enum ErrorFormat {
    /** RFC 9457 problem details with a five-digit code, for clients that accept any JSON, such as browsers and curl. */
    PROBLEM,
    /**
     * Confluent's REST proxy v2: a five-digit code and a message. For clients that accept {@link MediaTypes#KAFKA_V2},
     * and for those that send the default {@code Accept} header of Java's URL connection, as Confluent's clients do.
     */
    CONFLUENT,
    /**
     * The Strimzi Kafka Bridge: the HTTP status as the code, the bridge's messages, and schema validation of bodies.
     * Used on the bridge's paths for clients that accept only records or send no {@code Accept} header.
     */
    STRIMZI,
    /** Confluent's schema registry: a five-digit code and a message. Used on the registry's paths. */
    REGISTRY,
    /**
     * The Apache Iceberg REST catalog: an {@code error} object with a type that clients act on. Used on the paths under
     * {@value #CATALOG}.
     */
    ICEBERG,
    /** S3 XML errors. Used for table files and for requests about their bucket. */
    STORE;

    private static final String BUCKET = "/iceberg";
    private static final String CATALOG = BUCKET + "/v1/";
    private static final String FILES = BUCKET + "/files/";

    /** The default {@code Accept} header of Java's URL connection. */
    private static final String JAVA_DEFAULT = "text/html, image/gif, image/jpeg, ";

    /** Returns the format of a path that only one kind of client uses, or empty for any other path. */
    public static Optional<ErrorFormat> ofPath(String path) {
        if (path.startsWith(CATALOG)) {
            return Optional.of(ICEBERG);
        }
        return path.startsWith(FILES) || path.equals(BUCKET) || path.equals(BUCKET + "/")
                ? Optional.of(STORE)
                : Optional.empty();
    }

    /** Selects the format from the {@code Accept} header and from whether the path belongs to the REST proxy APIs. */
    public static ErrorFormat of(@Nullable String accept, boolean ofProxies) {
        if (accept == null || accept.isBlank()) {
            return ofProxies ? STRIMZI : PROBLEM;
        }
        boolean ofJava = ofProxies && accept.startsWith(JAVA_DEFAULT);
        if (ofJava || MediaTypes.isListed(accept, MediaTypes.KAFKA_V2)) {
            return CONFLUENT;
        }
        boolean recordsAlone = Arrays.stream(accept.split(",", -1))
                .map(MediaTypes::essence)
                .allMatch(type -> type.startsWith(MediaTypes.KAFKA));
        return ofProxies && recordsAlone ? STRIMZI : PROBLEM;
    }
}
