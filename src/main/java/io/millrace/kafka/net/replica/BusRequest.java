package io.millrace.kafka.net.replica;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A follower's message on the event bus: either a new request, or a pull for the next chunk of a response.
 *
 * <pre>
 *   message: followerId 4, linkId 8, requestId 8, offset 4, body
 *   reply:   size of the whole response 4, chunk
 * </pre>
 *
 * @param linkId identifies the follower's {@link EventBusLink}
 * @param requestId counts the requests of a link from 0
 * @param offset the number of response bytes that the follower has received; 0 in a new request
 * @param body the request; empty in a pull
 */
record BusRequest(int followerId, long linkId, long requestId, int offset, ByteBuffer body) {
    static final int REPLY_HEADER_BYTES = Integer.BYTES;

    private static final int HEADER_BYTES = 24;

    /** Returns empty if the message is truncated. */
    static Optional<BusRequest> decode(Buffer message) {
        if (message.length() < HEADER_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(message.getBytes());
        return Optional.of(new BusRequest(in.getInt(), in.getLong(), in.getLong(), in.getInt(), in.slice()));
    }

    Buffer encode() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + body.remaining());
        out.putInt(followerId).putLong(linkId).putLong(requestId).putInt(offset).put(body.duplicate());
        return Buffer.buffer(out.array());
    }

    boolean isPull() {
        return offset != 0;
    }

    boolean opensLink() {
        return requestId == 0 && !isPull();
    }
}
