package io.millrace.coordinator;

/**
 * The kind of batch that an event is appended in, which determines when it takes effect for readers of the log.
 * Immutable.
 */
public sealed interface Framing {
    /** The shared instance of {@link Plain}. */
    Framing PLAIN = new Plain();

    /** A non-transactional event, which takes effect as soon as it is committed. */
    record Plain() implements Framing {}

    /** An event that takes effect when the producer's transaction commits. */
    record InTransaction(long producerId, short producerEpoch) implements Framing {}

    /** A transaction marker. It is alone in its batch and has no key or value of its own. */
    record EndOfTransaction(long producerId, short producerEpoch, int coordinatorEpoch, boolean commit)
            implements Framing {}
}
