package io.millrace.coordinator.group.event;

/** A member's client ID and its address in Kafka's format, such as {@code /127.0.0.1}. Immutable. */
public record ClientIdentity(String clientId, String clientHost) {
    private static final String HTTP_HOST = "/http";

    /** Returns the identity of a consumer that a broker hosts for an HTTP client. */
    public static ClientIdentity ofHttp(String name) {
        return new ClientIdentity(name, HTTP_HOST);
    }

    public boolean isHttp() {
        return clientHost.equals(HTTP_HOST);
    }
}
