package io.millrace.api;

/** The library that a client uses, as it says itself (KIP-511); empty words where it does not. Immutable. */
public record ClientSoftware(String name, String version) {
    public static final ClientSoftware UNKNOWN = new ClientSoftware("", "");

    /** A connection keeps both words, and a client can send 32 KB of each. */
    private static final int MAX_CHARS = 200;

    public ClientSoftware {
        name = name.substring(0, Math.min(name.length(), MAX_CHARS));
        version = version.substring(0, Math.min(version.length(), MAX_CHARS));
    }
}
