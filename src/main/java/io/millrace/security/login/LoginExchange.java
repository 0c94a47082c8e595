package io.millrace.security.login;

/** The server side of one SASL exchange. Used by one thread at a time, with messages in sequence. */
public interface LoginExchange {
    /** Evaluates a client message and returns the next step. */
    LoginStep evaluateResponse(String message);

    /** Returns whether a step may take milliseconds, which is too long for an event loop. */
    boolean isSlow();
}
