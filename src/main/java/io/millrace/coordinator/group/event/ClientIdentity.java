package io.millrace.coordinator.group.event;

/** A member's client ID and its address in Kafka's format, such as {@code /127.0.0.1}. Immutable. */
public record ClientIdentity(String clientId, String clientHost) {
    private static final String HTTP_HOST = "/http";

    /** Returns the identity of a consumer that a broker hosts for an HTTP client. */
    public static ClientIdentity ofHttp(String name) {
        return new ClientIdentity(name, HTTP_HOST);
    }

    /** Returns the name of the consumer that a broker hosts for a stream. No other consumer is named after its member ID. */
    public static String nameOfStream(String memberId) {
        return "consumer-" + memberId;
    }

    public boolean isStream(String memberId) {
        return clientHost.equals(HTTP_HOST) && clientId.equals(nameOfStream(memberId));
    }
}
