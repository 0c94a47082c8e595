package io.millrace.feature.schemas.coordinator;

import java.util.function.Function;

/** The result of a registry command. Immutable. */
public sealed interface RegistryResult<T> {
    /** The command succeeded or was already in effect. */
    record Success<T>(T value) implements RegistryResult<T> {}

    /** The command was rejected. */
    record Rejected<T>(ErrorCode errorCode, String message) implements RegistryResult<T> {
        /** Returns the same error with another result type. */
        public <R> RegistryResult<R> cast() {
            return new Rejected<>(errorCode, message);
        }
    }

    /** Maps a successful result, and passes an error through unchanged. */
    default <R> RegistryResult<R> map(Function<? super T, ? extends R> convert) {
        return switch (this) {
            case Success<T> granted -> new Success<>(convert.apply(granted.value()));
            case Rejected<T> rejected -> rejected.cast();
        };
    }

    /** The registry's errors. Each has an error code that clients recognize. */
    enum ErrorCode {
        SUBJECT_NOT_FOUND,
        VERSION_NOT_FOUND,
        SUBJECT_SOFT_DELETED,
        SUBJECT_NOT_SOFT_DELETED,
        VERSION_SOFT_DELETED,
        VERSION_NOT_SOFT_DELETED,
        NOT_CONFIGURED,
        NO_MODE,
        INCOMPATIBLE,
        INVALID_SCHEMA,
        INVALID_SUBJECT,
        NOT_PERMITTED,
        REFERENCED,
        ID_DOES_NOT_MATCH,
        TOO_LARGE,
        CONTEXT_NOT_EMPTY,
        /** The subject changed after the command was prepared. The caller must read it again and retry. */
        OUTDATED,
        /** This broker is not the registry's leader. */
        NO_LEADER,
        /** The log could not be written. */
        STORE
    }
}
