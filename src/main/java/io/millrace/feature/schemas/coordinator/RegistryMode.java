package io.millrace.feature.schemas.coordinator;

import java.util.Locale;
import java.util.Optional;

/** The mode that determines which operations a subject allows. */
public enum RegistryMode {
    READWRITE,
    READONLY,
    /** Like READONLY, but overrides the modes of individual subjects. */
    READONLY_OVERRIDE,
    /** Schemas are registered with explicit IDs and versions, without compatibility checks. */
    IMPORT,
    /** Like IMPORT. Confluent's registry sets it while another registry forwards schemas to it. */
    FORWARD;

    /** Returns the mode with this name, ignoring case. */
    public static Optional<RegistryMode> fromName(String name) {
        for (RegistryMode mode : values()) {
            if (mode.name().equals(name.strip().toUpperCase(Locale.ROOT))) {
                return Optional.of(mode);
            }
        }
        return Optional.empty();
    }

    public boolean isReadOnly() {
        return this == READONLY || this == READONLY_OVERRIDE;
    }

    /** Returns whether the client supplies IDs and versions. */
    public boolean acceptsClientIds() {
        return this == IMPORT || this == FORWARD;
    }
}
