package io.millrace.feature.tiering.s3;

import io.millrace.common.Secret;

/**
 * The keys that sign a request, or a bearer token. Immutable.
 *
 * @param sessionToken the token of temporary keys; otherwise {@link Secret#NONE}
 * @param bearerToken an OAuth 2.0 access token that replaces the signature; otherwise {@link Secret#NONE}
 */
public record Credentials(String accessKey, Secret secretKey, Secret sessionToken, Secret bearerToken) {
    public static final Credentials NONE = new Credentials("", Secret.NONE, Secret.NONE);

    public Credentials(String accessKey, Secret secretKey, Secret sessionToken) {
        this(accessKey, secretKey, sessionToken, Secret.NONE);
    }

    public static Credentials bearer(Secret token) {
        return new Credentials("", Secret.NONE, Secret.NONE, token);
    }

    boolean areBearer() {
        return !bearerToken.isEmpty();
    }

    boolean areTemporary() {
        return areBearer() || !sessionToken.isEmpty();
    }

    /** Requests are sent even without credentials, because some object stores do not authenticate. */
    boolean areMissing() {
        return !areBearer() && (accessKey.isBlank() || secretKey.isEmpty());
    }
}
