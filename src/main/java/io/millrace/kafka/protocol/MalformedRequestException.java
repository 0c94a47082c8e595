package io.millrace.kafka.protocol;

/** Thrown if bytes are not a valid request. The connection is unusable afterward. */
final class MalformedRequestException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    MalformedRequestException(String message) {
        super(message);
    }
}
