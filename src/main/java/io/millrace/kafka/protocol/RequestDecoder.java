package io.millrace.kafka.protocol;

import io.millrace.kafka.protocol.DecodedRequest.Rejected;
import io.millrace.kafka.protocol.DecodedRequest.Request;
import io.millrace.kafka.protocol.DecodedRequest.TooLarge;
import io.netty.buffer.ByteBuf;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Decodes the header and body of a request frame. Never throws on invalid client input. Stateless and thread-safe. */
public final class RequestDecoder {
    /** The bytes of a request that is too large from which its error response is built. */
    public static final int EXCERPT_BYTES = 1 << 10;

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

    /**
     * Decodes the readable bytes of {@code frame} without consuming or releasing it.
     *
     * @param lengthViolation why the request is too long, if it is; {@code frame} then needs only its first bytes
     */
    public DecodedRequest decode(ByteBuf frame, Optional<String> lengthViolation) {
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
        try {
            if (!supported) {
                return readUnknownApiVersions(version, frame);
            }
            return lengthViolation.isPresent()
                    ? tooLarge(key, version, frame, lengthViolation.get())
                    : readWithinLimit(key, version, frame);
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
        return Optional.of("The request has " + length + " bytes, and the limit for requests other than Produce is "
                + MAX_BYTES_WITHOUT_RECORDS + " bytes. Split it into several requests.");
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

    private static DecodedRequest readWithinLimit(ApiKeys key, short version, ByteBuf frame) {
        try {
            return read(key, version, frame.nioBuffer());
        } catch (RequestReadable.TooManyFieldsException tooMany) {
            return tooLarge(
                    key,
                    version,
                    frame,
                    "The request exceeds the limit of " + RequestReadable.MAX_FIELDS
                            + " fields. Split it into several requests.");
        }
    }

    private static TooLarge tooLarge(ApiKeys key, short version, ByteBuf frame, String reason) {
        ByteBuffer start = frame.nioBuffer(frame.readerIndex(), Math.min(frame.readableBytes(), EXCERPT_BYTES));
        return new TooLarge(read(key, version, RequestExcerpt.of(key, version, start)), reason);
    }

    private static Request read(ApiKeys key, short version, ByteBuffer bytes) {
        RequestReadable readable = new RequestReadable(bytes);
        RequestHeaderData header = header(key, version, readable);
        int bodyBytes = readable.remaining();
        AbstractRequest body = key == ApiKeys.LIST_OFFSETS
                ? readListOffsets(version, readable)
                : AbstractRequest.parseRequest(key, version, readable).request;
        return new Request(key, version, header, body, bodyBytes, key.requiresDelayedAllocation, false);
    }

    /** Fills an empty request, because the constructor's search for duplicates is quadratic for colliding names. */
    private static ListOffsetsRequest readListOffsets(short version, RequestReadable readable) {
        ListOffsetsRequest request = ListOffsetsRequest.parse(
                MessageUtil.toByteBufferAccessor(new ListOffsetsRequestData(), version), version);
        request.data().read(readable, version);
        return request;
    }

    private static Request readUnknownApiVersions(short version, ByteBuf frame) {
        RequestHeaderData header = header(ApiKeys.API_VERSIONS, version, new RequestReadable(frame.nioBuffer()));
        ApiVersionsRequest body = new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0, version);
        return new Request(ApiKeys.API_VERSIONS, (short) 0, header, body, 0, false, true);
    }

    private static RequestHeaderData header(ApiKeys key, short version, RequestReadable readable) {
        return new RequestHeaderData(readable, key.requestHeaderVersion(version));
    }
}
