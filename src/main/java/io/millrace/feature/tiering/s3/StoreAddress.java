package io.millrace.feature.tiering.s3;

import java.net.URI;
import java.util.Locale;

/**
 * The location of a bucket. Immutable.
 *
 * @param endpoint the scheme, host and port of the object store
 * @param pathStyle whether to use path-style addressing, as most object stores other than AWS expect, instead of
 *     virtual-hosted style
 */
public record StoreAddress(URI endpoint, String region, String bucket, boolean pathStyle) {
    /** Returns the Host header, which includes the port unless it is the default. */
    String hostHeader() {
        return usualPort() ? host() : host() + ":" + port();
    }

    String host() {
        return pathStyle ? endpoint.getHost() : bucket + "." + endpoint.getHost();
    }

    int port() {
        return endpoint.getPort() >= 0 ? endpoint.getPort() : tls() ? 443 : 80;
    }

    boolean tls() {
        return "https".equals(endpoint.getScheme().toLowerCase(Locale.ROOT));
    }

    private boolean usualPort() {
        return port() == (tls() ? 443 : 80);
    }

    /** Returns the canonically encoded path of an object, or of the bucket if the key is empty. */
    String path(String key) {
        return (pathStyle ? "/" + Signature.encode(bucket, false) : "")
                + (key.isEmpty() && pathStyle ? "" : "/" + Signature.encode(key, true));
    }

    /** Returns the form used in messages. */
    @Override
    public String toString() {
        return "bucket " + bucket + " at " + endpoint;
    }
}
