package io.millrace.coordinator.transaction;

/**
 * A producer ID and epoch. Immutable.
 *
 * <p>Epochs stop one below the maximum value, so that a producer with the last epoch can still be fenced.
 */
public record ProducerIdentity(long producerId, short epoch) {
    static final long NO_ID = -1;
    static final short NO_EPOCH = -1;
    static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    /** Returns whether no higher epoch can be given to a producer. */
    boolean isExhausted() {
        return epoch >= LAST_EPOCH;
    }

    /** Returns the next epoch, which markers use to fence this one. */
    ProducerIdentity next() {
        return new ProducerIdentity(producerId, (short) Math.min(epoch + 1, Short.MAX_VALUE));
    }

    static ProducerIdentity first(long producerId) {
        return new ProducerIdentity(producerId, (short) 0);
    }
}
