package io.millrace.feature.tiering.identity;

/** A failure to obtain credentials. The message is a clause without secrets. Immutable. */
final class IssuerException extends RuntimeException {
    private final boolean retriable;

    /** Creates a failure that an immediate retry would repeat. */
    IssuerException(String clause) {
        this(clause, false);
    }

    IssuerException(String clause, boolean retriable) {
        super(clause, null, false, false);
        this.retriable = retriable;
    }

    boolean isRetriable() {
        return retriable;
    }
}
