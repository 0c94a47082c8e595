package io.millrace.cluster.rpc;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** Serializes and deserializes one message type. Stateless. */
public interface PeerCodec<T> {
    void write(DataOutput out, T message) throws IOException;

    /**
     * Reads a complete message.
     *
     * @throws IOException if the bytes are not a valid message of this type
     */
    T read(DataInput in) throws IOException;
}
