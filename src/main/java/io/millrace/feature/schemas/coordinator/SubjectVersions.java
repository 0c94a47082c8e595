package io.millrace.feature.schemas.coordinator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The versions of one subject in ascending order, including soft-deleted ones. Immutable. */
public final class SubjectVersions {
    static final SubjectVersions NONE = new SubjectVersions(List.of());

    private final List<SchemaVersion> versions;
    private final long fingerprint;

    private SubjectVersions(List<SchemaVersion> versions) {
        this.versions = versions;
        long mixed = 0;
        for (SchemaVersion version : versions) {
            if (!version.deleted()) {
                mixed = 31 * (31 * mixed + version.version()) + version.id();
            }
        }
        this.fingerprint = mixed;
    }

    /** Returns a copy with a version added, replacing any version with the same number. */
    SubjectVersions with(SchemaVersion version) {
        List<SchemaVersion> changed = new ArrayList<>(versions.size() + 1);
        changed.addAll(versions);
        int index = indexOf(version.version());
        if (index >= 0) {
            changed.set(index, version);
        } else {
            changed.add(-index - 1, version);
        }
        return new SubjectVersions(Collections.unmodifiableList(changed));
    }

    SubjectVersions without(int version) {
        return new SubjectVersions(
                versions.stream().filter(other -> other.version() != version).toList());
    }

    SubjectVersions map(UnaryOperator<SchemaVersion> change) {
        return new SubjectVersions(versions.stream().map(change).toList());
    }

    private int indexOf(int version) {
        int low = 0;
        int high = versions.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int found = versions.get(middle).version();
            if (found == version) {
                return middle;
            }
            if (found < version) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /** Looks up a version, even if it is soft-deleted. */
    public Optional<SchemaVersion> find(int version) {
        int index = indexOf(version);
        return index < 0 ? Optional.empty() : Optional.of(versions.get(index));
    }

    /** Returns the versions, optionally including soft-deleted ones. */
    public List<SchemaVersion> all(boolean withDeleted) {
        return withDeleted
                ? versions
                : versions.stream().filter(version -> !version.deleted()).toList();
    }

    /** Returns the newest version that is not soft-deleted. */
    public Optional<SchemaVersion> latest() {
        return newest(false);
    }

    /** Returns the newest version, optionally including soft-deleted ones. */
    public Optional<SchemaVersion> newest(boolean withDeleted) {
        for (int index = versions.size() - 1; index >= 0; index--) {
            if (withDeleted || !versions.get(index).deleted()) {
                return Optional.of(versions.get(index));
            }
        }
        return Optional.empty();
    }

    /** Returns the newest version with exactly this content. */
    public Optional<SchemaVersion> find(SchemaContent content, boolean withDeleted) {
        return versions.isEmpty()
                ? Optional.empty()
                : find(ContentKey.of(versions.get(0).subject(), content), withDeleted);
    }

    Optional<SchemaVersion> find(ContentKey content, boolean withDeleted) {
        return versions.stream()
                .filter(version -> (withDeleted || !version.deleted()) && version.hasContent(content))
                .max(Comparator.comparingInt(SchemaVersion::version));
    }

    boolean isEmpty() {
        return versions.isEmpty();
    }

    /** Returns a fingerprint that changes when the visible versions change. */
    long fingerprint() {
        return fingerprint;
    }
}
