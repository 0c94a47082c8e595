package io.millrace.kafka.protocol;

import io.millrace.kafka.protocol.DecodedRequest.Rejected;
import io.millrace.kafka.protocol.DecodedRequest.Request;
import io.netty.buffer.ByteBuf;
import java.nio.BufferUnderflowException;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestAndSize;

/** Decodes the header and body of a request frame. Never throws on invalid client input. Stateless and thread-safe. */
public final class RequestDecoder {
    /** Only Produce carries records; everything else is decoded to objects and must be small. */
    static final int MAX_BYTES_WITHOUT_RECORDS = 8 << 20;

    private static final int KEY_AND_VERSION_BYTES = 4;

    private final SupportedVersions versions;

    /** The API versions that this broker supports. */
    @FunctionalInterface
    public interface SupportedVersions {
        boolean supports(ApiKeys key, short version);
    }

    public RequestDecoder(SupportedVersions versions) {
        this.versions = versions;
    }

    /** Decodes the readable bytes of {@code frame} without consuming or releasing it. */
    public DecodedRequest decode(ByteBuf frame) {
        if (frame.readableBytes() < KEY_AND_VERSION_BYTES) {
            return new Rejected("the frame of " + frame.readableBytes() + " bytes is too short for a request header");
        }
        short id = frame.getShort(frame.readerIndex());
        short version = frame.getShort(frame.readerIndex() + 2);
        if (!ApiKeys.hasId(id)) {
            return new Rejected("unknown API key " + id);
        }
        ApiKeys key = ApiKeys.forId(id);
        boolean supported = versions.supports(key, version);
        if (!supported && key != ApiKeys.API_VERSIONS) {
            return new Rejected("version " + version + " of " + key + " is not supported");
        }
        Optional<String> tooLong = lengthViolation(id, frame.readableBytes());
        if (tooLong.isPresent()) {
            return new Rejected(tooLong.get());
        }
        try {
            return supported ? read(key, version, frame) : readUnknownApiVersions(version, frame);
        } catch (RuntimeException malformed) {
            return new Rejected("the " + key + " request (version " + version + ", " + frame.readableBytes()
                    + " bytes) is malformed: " + reason(malformed));
        }
    }

    /**
     * Returns the reason for rejecting a request of this length, if any. Can be called before the request has arrived.
     */
    public static Optional<String> lengthViolation(short apiKey, int length) {
        if (apiKey == ApiKeys.PRODUCE.id || length <= MAX_BYTES_WITHOUT_RECORDS) {
            return Optional.empty();
        }
        return Optional.of(
                ApiKeys.hasId(apiKey)
                        ? "the " + ApiKeys.forId(apiKey) + " request of " + length + " bytes is larger than "
                                + MAX_BYTES_WITHOUT_RECORDS + " bytes"
                        : "unknown API key " + apiKey);
    }

    /** Returns whether the decoded request references its frame even though it has no records, as JoinGroup does. */
    public static boolean keepsFrameWithoutRecords(ByteBuf frame) {
        short id = frame.readableBytes() < Short.BYTES ? -1 : frame.getShort(frame.readerIndex());
        return id != ApiKeys.PRODUCE.id && ApiKeys.hasId(id) && ApiKeys.forId(id).requiresDelayedAllocation;
    }

    private static String reason(RuntimeException malformed) {
        if (malformed instanceof BufferUnderflowException) {
            return "it is truncated in the middle of a field";
        }
        String message = malformed.getMessage();
        return message == null ? malformed.toString() : message;
    }

    private static Request read(ApiKeys key, short version, ByteBuf frame) {
        RequestReadable readable = readable(frame);
        RequestHeaderData header = header(key, version, readable);
        if (HashCollisionGuard.appliesTo(key)) {
            readable.enableCollisionCheck(key.messageType.requestSchemas()[version]);
        }
        RequestAndSize parsed = AbstractRequest.parseRequest(key, version, readable);
        return new Request(key, version, header, parsed.request, parsed.size, key.requiresDelayedAllocation, false);
    }

    private static Request readUnknownApiVersions(short version, ByteBuf frame) {
        RequestHeaderData header = header(ApiKeys.API_VERSIONS, version, readable(frame));
        ApiVersionsRequest body = new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0, version);
        return new Request(ApiKeys.API_VERSIONS, (short) 0, header, body, 0, false, true);
    }

    private static RequestHeaderData header(ApiKeys key, short version, RequestReadable readable) {
        return new RequestHeaderData(readable, key.requestHeaderVersion(version));
    }

    private static RequestReadable readable(ByteBuf frame) {
        return new RequestReadable(frame.nioBuffer());
    }
}
