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

    /** Merges the outcome of a request with the outcome that its response contains. */
    static <T> Outcome<T> flatten(Outcome<Outcome<T>> nested) {
        return nested.flatMap(inner -> inner);
    }

    /** Converts the value or the error, whichever is present. */
    default <R> R fold(Function<? super T, ? extends R> onValue, Function<OperationError, ? extends R> onError) {
        return this instanceof Done<T> done ? onValue.apply(done.value()) : onError.apply(error());
    }

    /** Converts the value. An error is passed through unchanged. */
    default <R> Outcome<R> map(Function<? super T, ? extends R> convert) {
        return this instanceof Done<T> done ? new Done<>(convert.apply(done.value())) : propagate();
    }

    /** Applies the next operation to the value. An error is passed through unchanged. */
    default <R> Outcome<R> flatMap(Function<? super T, Outcome<R>> next) {
        return this instanceof Done<T> done ? next.apply(done.value()) : propagate();
    }

    /** Returns the value, or throws the exception that the error converts to. */
    default <X extends Exception> T orElseThrow(Function<OperationError, X> toException) throws X {
        if (this instanceof Done<T> done) {
            return done.value();
        }
        throw toException.apply(error());
    }

    /** Returns the value of an operation that is known to have succeeded. */
    default T orElseThrow() {
        return orElseThrow(error -> new IllegalStateException("The operation failed: " + error));
    }

    /** Returns the error of an operation that is known to have failed. */
    default OperationError error() {
        throw new IllegalStateException("The operation succeeded, so it has no error");
    }

    /** Returns the error of an operation that is known to have failed, as the outcome of another operation. */
    default <R> Outcome<R> propagate() {
        return new Refused<>(error());
    }
}
