package io.millrace.security.login;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The server side of one SASL exchange. Used by one thread at a time, with messages in sequence. */
public interface LoginExchange {
    /** Evaluates a client message and returns the next step. */
    LoginStep evaluateResponse(String message);

    /** Returns whether a step may take milliseconds, which is too long for an event loop. */
    boolean isSlow();

    /** Returns the encoding of messages on the wire. A binary mechanism uses ISO 8859-1, which preserves every byte. */
    default Charset charset() {
        return StandardCharsets.UTF_8;
    }

    /** Returns whether a client that sends raw tokens expects a message on success, even an empty one. */
    default boolean hasFinalMessage() {
        return true;
    }
}
