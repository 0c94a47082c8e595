package io.millrace.cluster.rpc;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * An RPC type. It is declared as an anonymous subclass, from whose type arguments the {@linkplain WireFormat codecs} are derived:
 *
 * <pre>{@code static final PeerRequest<TopicId, List<Report>> KIND = new PeerRequest<>("topic-reports") {};}</pre>
 *
 * <p>That happens when the first message is sent or received, so a standalone broker never does it. Thread-safe.
 *
 * <pre>
 *   request:  version int8, message
 *   response: version int8, 0, message   or   version int8, 1, reason (writeUTF), error message (writeUTF)
 * </pre>
 */
public abstract class PeerRequest<Q, R> {
    private static final byte VERSION = 1;
    private static final byte DONE = 0;
    private static final byte REJECTED = 1;

    /** {@code writeUTF} allows 65,535 bytes, and a character takes up to three. */
    private static final int MAX_ERROR_MESSAGE_CHARS = 20_000;

    private final String name;
    private final WireFormat format;
    private volatile @Nullable Codecs codecs;

    private record Codecs(PeerCodec request, PeerCodec response) {}

    /** @param name unique among all RPC types */
    protected PeerRequest(String name) {
        this(name, WireFormat.STANDARD);
    }

    protected PeerRequest(String name, WireFormat format) {
        this.name = name;
        this.format = format;
    }

    public final String name() {
        return name;
    }

    /** Threads that race derive equal codecs. */
    private Codecs codecs() {
        Codecs derived = codecs;
        if (derived == null) {
            Type[] types = ((ParameterizedType) getClass().getGenericSuperclass()).getActualTypeArguments();
            derived = new Codecs(PeerCodec.of(types[0], format), PeerCodec.of(types[1], format));
            codecs = derived;
        }
        return derived;
    }

    public final Buffer encodeRequest(Q request) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        codecs().request().write(begin(bytes), request);
        return Buffer.buffer(bytes.toByteArray());
    }

    @SuppressWarnings("unchecked") // The codec was derived from Q.
    public final Q decodeRequest(Buffer bytes) throws IOException {
        return (Q) codecs().request().read(open(bytes));
    }

    public final Buffer encodeResponse(Outcome<R> outcome) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = begin(bytes);
        if (outcome instanceof Outcome.Done<R> done) {
            out.writeByte(DONE);
            codecs().response().write(out, done.value());
        } else {
            String message = outcome.error().message();
            out.writeByte(REJECTED);
            out.writeUTF(outcome.error().reason().name());
            out.writeUTF(message.substring(0, Math.min(message.length(), MAX_ERROR_MESSAGE_CHARS)));
        }
        return Buffer.buffer(bytes.toByteArray());
    }

    @SuppressWarnings("unchecked") // The codec was derived from R.
    public final Outcome<R> decodeResponse(Buffer bytes) throws IOException {
        DataInputStream in = open(bytes);
        return in.readByte() == DONE
                ? Outcome.done((R) codecs().response().read(in))
                : Outcome.refused(Reason.named(in.readUTF()), in.readUTF());
    }

    private static DataOutputStream begin(ByteArrayOutputStream bytes) {
        bytes.write(VERSION);
        return new DataOutputStream(bytes);
    }

    private DataInputStream open(Buffer bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.getBytes()));
        int version = in.readByte();
        if (version != VERSION) {
            throw new IOException("version " + version + " of " + name + " is not supported");
        }
        return in;
    }
}
