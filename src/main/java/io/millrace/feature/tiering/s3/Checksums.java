package io.millrace.feature.tiering.s3;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.CRC32C;

/** The checksum header with which the object store verifies a request body. */
public enum Checksums {
    /** Supported by AWS, MinIO and most others. */
    CRC32C,
    /** The same checksum in the header of Google Cloud Storage. */
    GOOGLE_CRC32C,
    /**
     * For object stores that reject the header. Records are then protected only by their own checksums, which are
     * verified on read.
     */
    NONE;

    static int crc32c(Buffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.getBytes());
        return (int) crc.getValue();
    }

    static String base64(int crc) {
        return Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(4).putInt(crc).array());
    }
}
