package io.millrace.cluster.rpc;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The wire format of requests and responses. Stateless.
 *
 * <pre>
 *   request:  version 1, message
 *   response: version 1, 0, message   or   version 1, 1, reason (writeUTF), error message (writeUTF)
 * </pre>
 */
final class PeerMessages {
    private static final byte DONE = 0;
    private static final byte REJECTED = 1;

    /** {@code writeUTF} allows 65,535 bytes, and a character takes up to three. */
    private static final int MAX_ERROR_MESSAGE_CHARS = 20_000;

    private PeerMessages() {}

    static <Q> Buffer encodeRequest(PeerRequest<Q, ?> kind, Q encodeRequest) {
        return bytes(out -> {
            out.writeByte(kind.version());
            kind.requestCodec().write(out, encodeRequest);
        });
    }

    static <Q> Q decodeRequest(PeerRequest<Q, ?> kind, Buffer bytes) throws IOException {
        DataInputStream in = open(kind, bytes);
        return kind.requestCodec().read(in);
    }

    static <R> Buffer encodeResponse(PeerRequest<?, R> kind, Outcome<R> outcome) {
        return bytes(out -> {
            out.writeByte(kind.version());
            if (outcome instanceof Outcome.Done<R> done) {
                out.writeByte(DONE);
                kind.responseCodec().write(out, done.value());
            } else {
                OperationError operationError = outcome.error();
                String sentence = operationError.message();
                out.writeByte(REJECTED);
                out.writeUTF(operationError.reason().name());
                out.writeUTF(sentence.substring(0, Math.min(sentence.length(), MAX_ERROR_MESSAGE_CHARS)));
            }
        });
    }

    static <R> Outcome<R> decodeResponse(PeerRequest<?, R> kind, Buffer bytes) throws IOException {
        DataInputStream in = open(kind, bytes);
        if (in.readByte() == DONE) {
            return Outcome.done(kind.responseCodec().read(in));
        }
        return Outcome.refused(Reason.named(in.readUTF()), in.readUTF());
    }

    private static DataInputStream open(PeerRequest<?, ?> kind, Buffer bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.getBytes()));
        int version = in.readByte();
        if (version != kind.version()) {
            throw new IOException("version " + version + " of " + kind.name() + " is not supported");
        }
        return in;
    }

    private interface BodyWriter {
        void writeTo(DataOutputStream out) throws IOException;
    }

    private static Buffer bytes(BodyWriter writing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writing.writeTo(new DataOutputStream(bytes));
        } catch (IOException impossible) {
            throw new UncheckedIOException("writing to memory failed", impossible);
        }
        return Buffer.buffer(bytes.toByteArray());
    }
}
