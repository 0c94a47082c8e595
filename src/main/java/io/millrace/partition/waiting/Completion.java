package io.millrace.partition.waiting;

import io.vertx.core.Context;

/** A result from an owner that must be delivered on the waiting context. */
public interface Completion {
    /** Returns the context on which {@link #deliver} runs. */
    Context context();

    /** Notifies the waiter. Called once, on {@link #context}. */
    void deliver();
}
