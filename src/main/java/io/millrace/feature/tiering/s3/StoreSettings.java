package io.millrace.feature.tiering.s3;

import java.util.random.RandomGenerator;

/**
 * The settings of an S3 client. Immutable.
 *
 * @param credentials queried before each request
 * @param partBytes the part size of multipart uploads; S3 requires at least 5 MiB
 * @param connections the maximum number of concurrent connections
 * @param throttle the transfer throttle
 * @param random a thread-safe source of jitter for retries
 */
public record StoreSettings(
        StoreAddress address,
        CredentialSource credentials,
        Checksums checksums,
        long partBytes,
        int connections,
        int attempts,
        TransferThrottle throttle,
        RandomGenerator random,
        StoreOptions options) {
    public static final long PART_BYTES = 16 << 20;
}
