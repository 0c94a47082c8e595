package io.millrace.feature.tiering.s3;

import io.millrace.common.Secret;

/**
 * S3 credentials. Immutable.
 *
 * @param sessionToken the token of temporary credentials; otherwise {@link Secret#NONE}
 */
public record Credentials(String accessKey, Secret secretKey, Secret sessionToken) {
    /** Requests are sent even without credentials, because some object stores do not authenticate. */
    boolean areMissing() {
        return accessKey.isBlank() || secretKey.isEmpty();
    }
}
