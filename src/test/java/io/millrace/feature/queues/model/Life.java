package io.millrace.feature.queues.model;

/** The seeded steps of one queue. A broken rule throws a {@link Violation}. */
interface Life extends Runnable {
    int jobCount();
}
