package io.millrace.feature.tiering.s3;

import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.TrustManagerFactory;

/**
 * The settings of an S3 client. Immutable.
 *
 * @param credentials queried before each request, because the credentials file may change
 * @param partBytes the part size of multipart uploads; S3 requires at least 5 MiB
 * @param connections the maximum number of concurrent connections
 * @param throttle the transfer throttle
 * @param trust the trusted CAs; empty for the JDK's default truststore
 */
public record StoreSettings(
        StoreAddress address,
        Supplier<Credentials> credentials,
        Checksums checksums,
        long partBytes,
        int connections,
        int attempts,
        TransferThrottle throttle,
        Optional<TrustManagerFactory> trust) {
    public static final long PART_BYTES = 16 << 20;
}
