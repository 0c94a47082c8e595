package io.millrace.coordinator;

/**
 * An opaque handle for responding to one command. A state machine may keep it and respond in a later decision. The
 * runtime implements it with the object that waits for the response. Tokens are compared by identity.
 *
 * @param <R> the result type
 */
public interface ReplyToken<R> {}
