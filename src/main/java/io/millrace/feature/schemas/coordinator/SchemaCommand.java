package io.millrace.feature.schemas.coordinator;

import io.millrace.coordinator.Command;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A request to the schema registry. Immutable by convention: the maps must not be modified. */
public sealed interface SchemaCommand<T> extends Command<RegistryResult<T>> {
    /** Lets the registry assign the ID or version. */
    int ANY = 0;

    /** A repeated deletion would report that nothing was found, or delete the next "latest" version. */
    @Override
    default boolean isRepeatable() {
        return this instanceof Register
                || this instanceof UpdateConfig
                || this instanceof SetMode
                || this instanceof DryRun;
    }

    /**
     * Registers a schema that has been parsed and checked for compatibility.
     *
     * @param id the requested ID, or {@link #ANY}
     * @param version the requested version, or {@link #ANY}
     * @param fingerprint the subject's state at the time of the compatibility check; see {@link SchemaRegistry#fingerprint}
     */
    record Register(SubjectName subject, SchemaContent content, int id, int version, long fingerprint)
            implements SchemaCommand<Registered> {}

    /** The ID and version of a registered schema. Immutable. */
    record Registered(int id, int version) {}

    /**
     * Soft-deletes a version, or permanently deletes a soft-deleted one.
     *
     * @param content the version's content, which a soft delete must rewrite; null for a permanent delete
     */
    record DeleteVersion(
            SubjectName subject, int version, @Nullable SchemaContent content) implements SchemaCommand<Integer> {}

    /**
     * Soft-deletes all versions of a subject, or permanently deletes them if they are soft-deleted. Returns the
     * versions.
     */
    record DeleteSubject(SubjectName subject, boolean permanent) implements SchemaCommand<List<Integer>> {}

    /**
     * Updates the config of a subject, a context or the registry. A null value unsets a field. Returns the whole
     * config.
     */
    record UpdateConfig(SubjectName subject, Map<String, @Nullable Object> changes)
            implements SchemaCommand<Map<String, @Nullable Object>> {}

    /** Deletes the config of a subject, a context or the registry. Returns the previous config. */
    record DeleteConfig(SubjectName subject) implements SchemaCommand<Map<String, @Nullable Object>> {}

    /**
     * Sets the mode of a subject, a context or the registry.
     *
     * @param force whether IMPORT is allowed even if schemas exist
     */
    record SetMode(SubjectName subject, RegistryMode mode, boolean force) implements SchemaCommand<RegistryMode> {}

    /**
     * Deletes the mode of a subject, a context or the registry. Returns the previous mode.
     *
     * @param recursive whether the modes of a context's subjects are deleted too
     */
    record DeleteMode(SubjectName subject, boolean recursive) implements SchemaCommand<RegistryMode> {}

    /** Deletes a context that has no subjects. */
    record DeleteContext(String context) implements SchemaCommand<Boolean> {}

    /** Returns the result of another command without making its changes. */
    record DryRun<T>(SchemaCommand<T> command) implements SchemaCommand<T> {}
}
