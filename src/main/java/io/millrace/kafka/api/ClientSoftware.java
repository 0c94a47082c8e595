package io.millrace.kafka.api;

/**
 * The name and version of a client's library, as reported by the client (KIP-511); empty strings if not reported.
 * Immutable.
 */
public record ClientSoftware(String name, String version) {
    public static final ClientSoftware UNKNOWN = new ClientSoftware("", "");

    /** A connection retains both strings, and a client can send 32 KB of each. */
    private static final int MAX_CHARS = 200;

    public ClientSoftware {
        name = name.substring(0, Math.min(name.length(), MAX_CHARS));
        version = version.substring(0, Math.min(version.length(), MAX_CHARS));
    }
}
