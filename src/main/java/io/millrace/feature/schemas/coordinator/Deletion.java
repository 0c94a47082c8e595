package io.millrace.feature.schemas.coordinator;

import io.millrace.coordinator.DecisionBuilder;
import io.millrace.feature.schemas.coordinator.RegistryResult.ErrorCode;
import io.millrace.feature.schemas.coordinator.RegistryResult.Rejected;
import io.millrace.feature.schemas.coordinator.RegistryResult.Success;
import io.millrace.feature.schemas.coordinator.SchemaCatalog.SubjectVersion;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteContext;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteSubject;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Soft-deletes schema versions, and deletes them permanently on request. Part of the registry's state machine. */
final class Deletion {
    private final SchemaCatalog catalog;

    Deletion(SchemaCatalog catalog) {
        this.catalog = catalog;
    }

    RegistryResult<Integer> delete(DecisionBuilder<SchemaEvent> decisionBuilder, DeleteVersion command) {
        SubjectName subject = command.subject();
        SchemaContent content = command.content();
        boolean permanent = content == null;
        Optional<SchemaVersion> found = catalog.versions(subject).find(command.version());
        if (found.isEmpty()) {
            return new Rejected<>(
                    ErrorCode.VERSION_NOT_FOUND,
                    "Version " + command.version() + " of subject " + subject + " not found.");
        }
        SchemaVersion version = found.get();
        return this.<Integer>checkWritable(subject)
                .or(() -> checkState(version, permanent))
                .or(() -> checkNotReferenced(version, permanent, false))
                .<RegistryResult<Integer>>map(denied -> denied)
                .orElseGet(() -> {
                    if (content == null) {
                        remove(decisionBuilder, subject, List.of(version));
                    } else {
                        decisionBuilder.emit(new SchemaEvent.VersionWritten(
                                subject, version.version(), version.id(), content, true));
                        if (catalog.versions(subject).latest().isEmpty()) {
                            SettingChanges.clear(decisionBuilder, catalog, subject);
                        }
                    }
                    return new Success<>(version.version());
                });
    }

    private static Optional<Rejected<Integer>> checkState(SchemaVersion version, boolean permanent) {
        String name = "Version " + version.version() + " of subject " + version.subject();
        if (permanent == version.deleted()) {
            return Optional.empty();
        }
        return Optional.of(
                permanent
                        ? new Rejected<>(
                                ErrorCode.VERSION_NOT_SOFT_DELETED,
                                name + " must be soft-deleted before it can be permanently deleted.")
                        : new Rejected<>(
                                ErrorCode.VERSION_SOFT_DELETED,
                                name + " was soft-deleted. Set permanent=true to delete it permanently."));
    }

    RegistryResult<List<Integer>> delete(DecisionBuilder<SchemaEvent> decisionBuilder, DeleteSubject command) {
        SubjectName subject = command.subject();
        SubjectVersions versions = catalog.versions(subject);
        List<SchemaVersion> concerned = versions.all(command.permanent());
        return this.<List<Integer>>checkWritable(subject)
                .or(() -> checkState(subject, versions, command.permanent()))
                .or(() -> concerned.stream()
                        .flatMap(version ->
                                this.<List<Integer>>checkNotReferenced(version, command.permanent(), true).stream())
                        .findFirst())
                .<RegistryResult<List<Integer>>>map(denied -> denied)
                .orElseGet(() -> {
                    if (command.permanent()) {
                        remove(decisionBuilder, subject, concerned);
                    } else {
                        int last = concerned.get(concerned.size() - 1).version();
                        decisionBuilder.emit(new SchemaEvent.SubjectSoftDeleted(subject, last));
                        SettingChanges.clear(decisionBuilder, catalog, subject);
                    }
                    return new Success<>(
                            concerned.stream().map(SchemaVersion::version).toList());
                });
    }

    private static Optional<Rejected<List<Integer>>> checkState(
            SubjectName subject, SubjectVersions versions, boolean permanent) {
        if (versions.isEmpty()) {
            return Optional.of(new Rejected<>(ErrorCode.SUBJECT_NOT_FOUND, "Subject " + subject + " not found."));
        }
        boolean hidden = versions.latest().isEmpty();
        if (permanent == hidden) {
            return Optional.empty();
        }
        return Optional.of(
                permanent
                        ? new Rejected<>(
                                ErrorCode.SUBJECT_NOT_SOFT_DELETED,
                                "Subject " + subject + " must be soft-deleted before it can be permanently deleted.")
                        : new Rejected<>(
                                ErrorCode.SUBJECT_SOFT_DELETED,
                                "Subject " + subject
                                        + " was soft-deleted. Set permanent=true to delete it permanently."));
    }

    RegistryResult<Boolean> delete(DecisionBuilder<SchemaEvent> decisionBuilder, DeleteContext command) {
        SubjectName scope = new SubjectName(command.context(), "");
        if (!catalog.subjects(scope, true).isEmpty()) {
            return new Rejected<>(
                    ErrorCode.CONTEXT_NOT_EMPTY,
                    "Context '" + command.context() + "' is not empty. Permanently delete its subjects first.");
        }
        boolean known = !command.context().equals(SubjectName.DEFAULT_CONTEXT) && catalog.hasContext(command.context());
        if (known) {
            decisionBuilder.emit(new SchemaEvent.ContextSet(command.context(), false));
        }
        return new Success<>(known);
    }

    private <T> Optional<Rejected<T>> checkWritable(SubjectName subject) {
        RegistryMode mode = catalog.settings().effectiveMode(subject);
        return mode.isReadOnly()
                ? Optional.of(new Rejected<>(ErrorCode.NOT_PERMITTED, Registration.readOnlyMessage(subject, mode)))
                : Optional.empty();
    }

    /**
     * Returns an error if the version cannot be deleted because another one references it.
     *
     * @param withSubject whether the other versions of its subject are deleted too
     */
    private <T> Optional<Rejected<T>> checkNotReferenced(
            SchemaVersion version, boolean permanent, boolean withSubject) {
        Set<SubjectVersion> referrers = catalog.referrers(version.subject(), version.version());
        return referrers.stream()
                .filter(referrer -> !withSubject || !referrer.subject().equals(version.subject()))
                .filter(referrer -> permanent || isActive(referrer))
                .findFirst()
                .map(referrer -> new Rejected<>(
                        ErrorCode.REFERENCED,
                        "Version " + version.version() + " of subject " + version.subject()
                                + " is referenced by version " + referrer.version() + " of subject "
                                + referrer.subject() + "."));
    }

    private boolean isActive(SubjectVersion referrer) {
        return catalog.versions(referrer.subject())
                .find(referrer.version())
                .filter(version -> !version.deleted())
                .isPresent();
    }

    /** Writes a tombstone for every record of a version. */
    static void remove(DecisionBuilder<SchemaEvent> decisionBuilder, SchemaVersion version) {
        decisionBuilder.emit(new SchemaEvent.VersionRemoved(version.subject(), version.version()));
        version.nonCanonicalKeys().forEach(key -> decisionBuilder.emit(new SchemaEvent.NonCanonicalKeyRemoved(key)));
    }

    /**
     * Removes versions, and all other records of a subject that has none left. Records the highest ID if it is among those
     * removed.
     */
    private void remove(
            DecisionBuilder<SchemaEvent> decisionBuilder, SubjectName subject, List<SchemaVersion> versions) {
        int highest = catalog.highestId(subject.context());
        if (versions.stream().anyMatch(version -> version.id() == highest)) {
            decisionBuilder.emit(new SchemaEvent.HighestIds(catalog.highestIds()));
        }
        for (int index = versions.size() - 1; index >= 0; index--) {
            remove(decisionBuilder, versions.get(index));
        }
        if (catalog.versions(subject).isEmpty()) {
            decisionBuilder.emit(new SchemaEvent.SoftDeletionRemoved(subject));
            SettingChanges.clear(decisionBuilder, catalog, subject);
        }
    }
}
