package io.millrace.store.s3;

import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.TrustManagerFactory;

/**
 * How to reach a store. Immutable.
 *
 * @param credentials asked before each request, because a file of them may change
 * @param partBytes size of the pieces of large objects; stores want at least 5 MiB
 * @param connections most at the same time
 * @param pace of uploads
 * @param trust who may vouch for the store; empty: those that the JDK knows
 */
public record StoreSettings(
        StoreAddress address,
        Supplier<Credentials> credentials,
        Checksums checksums,
        long partBytes,
        int connections,
        int attempts,
        Pace pace,
        Optional<TrustManagerFactory> trust) {
    public static final long PART_BYTES = 16 << 20;
}
