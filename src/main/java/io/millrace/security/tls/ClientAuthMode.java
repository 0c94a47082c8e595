package io.millrace.security.tls;

/** The client authentication mode ({@code ssl.client.auth}). */
public enum ClientAuthMode {
    /** No client certificate is requested. */
    NONE,
    /** A client certificate is optional, but an invalid one is rejected. */
    REQUESTED,
    /** A client certificate is required. */
    REQUIRED
}
