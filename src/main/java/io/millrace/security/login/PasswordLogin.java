package io.millrace.security.login;

/**
 * A client's use of a stored password on one broker. Immutable.
 *
 * @param mechanism the SASL mechanism, or how the client authenticates over HTTP
 */
public record PasswordLogin(String user, ScramCredential credential, String clientId, String host, String mechanism) {}
