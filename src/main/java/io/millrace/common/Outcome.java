package io.millrace.common;

import java.util.function.Function;

/**
 * The result of an operation: a value or a {@link OperationError}. Expected failures are returned this way; exceptions are
 * reserved for invariant violations and I/O errors. Immutable.
 */
public sealed interface Outcome<T> {
    /** The operation succeeded. */
    record Done<T>(T value) implements Outcome<T> {}

    /** The operation was rejected or failed. */
    record Refused<T>(OperationError error) implements Outcome<T> {}

    static <T> Outcome<T> done(T value) {
        return new Done<>(value);
    }

    static <T> Outcome<T> refused(OperationError.Reason reason, String message) {
        return new Refused<>(new OperationError(reason, message));
    }

    /** Converts the value. An error is passed through unchanged. */
    default <R> Outcome<R> map(Function<? super T, ? extends R> convert) {
        if (this instanceof Done<T> done) {
            return new Done<>(convert.apply(done.value()));
        }
        return new Refused<>(((Refused<T>) this).error());
    }

    /** Applies the next operation to the value. An error is passed through unchanged. */
    default <R> Outcome<R> flatMap(Function<? super T, Outcome<R>> next) {
        return this instanceof Done<T> done ? next.apply(done.value()) : new Refused<>(((Refused<T>) this).error());
    }
}
