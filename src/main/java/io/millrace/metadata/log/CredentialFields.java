package io.millrace.metadata.log;

import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Serializes a SCRAM credential: Kafka's mechanism code, the iteration count, then the length-prefixed salt and keys.
 * Stateless.
 */
final class CredentialFields {
    private CredentialFields() {}

    static void write(DataOutput out, ScramCredential credential) throws IOException {
        out.writeByte(credential.mechanism().code());
        out.writeInt(credential.iterations());
        writeBytes(out, credential.salt());
        writeBytes(out, credential.storedKey());
        writeBytes(out, credential.serverKey());
    }

    static ScramCredential read(DataInput in) throws IOException {
        byte code = in.readByte();
        ScramMechanism mechanism = ScramMechanism.ofCode(code)
                .orElseThrow(() -> new NewerVersionException("a credential of type " + code + " was"));
        return new ScramCredential(mechanism, in.readInt(), readBytes(in), readBytes(in), readBytes(in));
    }

    private static void writeBytes(DataOutput out, byte[] bytes) throws IOException {
        out.writeShort(bytes.length);
        out.write(bytes);
    }

    private static byte[] readBytes(DataInput in) throws IOException {
        byte[] bytes = new byte[in.readUnsignedShort()];
        in.readFully(bytes);
        return bytes;
    }
}
