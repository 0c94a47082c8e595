package io.millrace.http.proxy;

import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.MediaTypes;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.records.EmbeddedFormat;
import io.millrace.http.spec.Param;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.service.consume.ReadLimits;
import io.vertx.core.MultiMap;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;

/** Parses the options of a read request: record format, isolation level, size and wait. Stateless. */
public final class ReadOptionsParser {
    /** The parameter of searches and streams. */
    public static final Param ISOLATION = Param.oneOf(
            "isolation",
            "read_committed, the default, stops at an open transaction. read_uncommitted also returns the records of open"
                    + " and aborted transactions, and marks them",
            "read_uncommitted",
            "read_committed");

    private static final Set<String> ANY = Set.of("*/*", "application/*", ApiReply.JSON, MediaTypes.KAFKA_V2);

    private ReadOptionsParser() {}

    /** Returns the format that the client accepts, or JSON if it accepts any. */
    static EmbeddedFormat format(ApiRequest request) {
        String header = request.header("accept");
        if (header.isEmpty()) {
            return EmbeddedFormat.JSON;
        }
        for (String range : header.split(",", -1)) {
            String accepted = MediaTypes.essence(range);
            if (ANY.contains(accepted)) {
                return EmbeddedFormat.JSON;
            }
            for (EmbeddedFormat format : EmbeddedFormat.values()) {
                if (format.mediaType().equals(accepted)) {
                    return format;
                }
            }
        }
        throw new RequestRejectedException(
                ProblemCode.NOT_ACCEPTABLE,
                "Records cannot be returned as '" + header + "'. Use " + EmbeddedFormat.mediaTypes() + ".");
    }

    /** Returns whether the client accepts records in this format. */
    public static boolean allows(ApiRequest request, EmbeddedFormat format) {
        String header = request.header("accept");
        return header.isEmpty()
                || Arrays.stream(header.split(",", -1))
                        .map(MediaTypes::essence)
                        .anyMatch(accepted -> ANY.contains(accepted) || accepted.equals(format.mediaType()));
    }

    /** Parses {@link #ISOLATION}. */
    public static FetchIsolation isolation(MultiMap query) {
        return isolation(Objects.requireNonNullElse(query.get(ISOLATION.name()), "read_committed"));
    }

    /** Parses a Kafka isolation level name. */
    static FetchIsolation isolation(String name) {
        return ReadLimits.isolation(name)
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.BAD_PARAMETER,
                        "Unknown isolation level '" + name + "'. Valid values: read_uncommitted, read_committed."));
    }

    public static int maxBytes(ApiRequest request) {
        return (int) request.queryNumber("max_bytes", ReadLimits.DEFAULT_BYTES, 1, ReadLimits.MAX_BYTES);
    }

    /** Returns how long the read may wait for records. */
    public static int waitMs(ApiRequest request, String parameter, int defaultMs) {
        return (int)
                request.queryNumber(parameter, Math.min(defaultMs, ReadLimits.MAX_WAIT_MS), 0, ReadLimits.MAX_WAIT_MS);
    }
}
