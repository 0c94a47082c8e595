package io.millrace.kafka.protocol;

import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;

/** The result of decoding a frame. Immutable. */
public sealed interface DecodedRequest {
    /**
     * A request that this broker supports.
     *
     * @param version the API version of the request body and of the response
     * @param bodyBytes the wire size of the body, excluding the header
     * @param sharesFrame whether the message references the frame, which must then outlive it
     * @param unknownVersion whether this is an ApiVersions request of an unsupported version; its body was not read,
     *     and the response uses version 0 so that the client can retry (KIP-511)
     */
    record Request(
            ApiKeys key,
            short version,
            RequestHeaderData header,
            AbstractRequest body,
            int bodyBytes,
            boolean sharesFrame,
            boolean unknownVersion)
            implements DecodedRequest {}

    /**
     * A request that exceeds a limit. It gets an error response, and the connection stays usable.
     *
     * @param excerpt the request's first entry, from which the error response is built; it must not be handled
     */
    record TooLarge(Request excerpt, String reason) implements DecodedRequest {}

    /** A malformed or unsupported request. The connection must be closed. */
    record Rejected(String reason) implements DecodedRequest {}
}
