package io.millrace.store.s3;

import io.millrace.common.Secret;

/**
 * Who asks. Immutable.
 *
 * @param sessionToken only of keys that are lent for a while; otherwise {@link Secret#NONE}
 */
public record Credentials(String accessKey, Secret secretKey, Secret sessionToken) {
    /** Requests are sent all the same, because some stores do not authenticate. */
    boolean areMissing() {
        return accessKey.isBlank() || secretKey.isEmpty();
    }
}
