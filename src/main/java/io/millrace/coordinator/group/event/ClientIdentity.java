package io.millrace.coordinator.group.event;

/** A member's client ID and its address in Kafka's format, such as {@code /127.0.0.1}. Immutable. */
public record ClientIdentity(String clientId, String clientHost) {
    private static final String HTTP_HOST = "/http";
    private static final String HTTP_SUFFIX = " (HTTP, ";
    private static final int MAX_PRINCIPAL_CHARS = 255;

    /** Returns the identity of a consumer that a broker hosts for an HTTP client. */
    public static ClientIdentity ofHttp(String name) {
        return new ClientIdentity(name, HTTP_HOST);
    }

    /** As {@link #ofHttp(String)}, once the client is known. A member has no field for its user, so the address includes it. */
    public static ClientIdentity ofHttp(String name, String host, String principal) {
        return new ClientIdentity(
                name,
                "/" + host + HTTP_SUFFIX + principal.substring(0, Math.min(principal.length(), MAX_PRINCIPAL_CHARS))
                        + ")");
    }

    /** Returns the name of the consumer that a broker hosts for a stream. No other consumer is named after its member ID. */
    public static String nameOfStream(String memberId) {
        return "consumer-" + memberId;
    }

    public boolean isHttp() {
        return clientHost.equals(HTTP_HOST) || clientHost.contains(HTTP_SUFFIX);
    }

    public boolean isStream(String memberId) {
        return isHttp() && clientId.equals(nameOfStream(memberId));
    }
}
