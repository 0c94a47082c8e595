package io.millrace.feature.schemas.coordinator;

import io.millrace.common.memory.HeapAccount;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.feature.schemas.coordinator.RegistryResult.ErrorCode;
import io.millrace.feature.schemas.coordinator.RegistryResult.Rejected;
import io.millrace.feature.schemas.coordinator.RegistryResult.Success;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteConfig;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteMode;
import io.millrace.feature.schemas.coordinator.SchemaCommand.SetMode;
import io.millrace.feature.schemas.coordinator.SchemaCommand.UpdateConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Changes the configs and modes of subjects, contexts and the registry. Part of the registry's state machine.
 *
 * <p>A registry-wide value is reset by writing the default, never by a tombstone. Older registries wrote the same key
 * in another form, and that record would reappear once the tombstone is compacted away.
 */
final class SettingChanges {
    private final SchemaCatalog catalog;
    private final HeapAccount heap;

    SettingChanges(SchemaCatalog catalog, HeapAccount heap) {
        this.heap = heap;
        this.catalog = catalog;
    }

    RegistryResult<Map<String, @Nullable Object>> updateConfig(
            DecisionBuilder<SchemaEvent> decisionBuilder, UpdateConfig command) {
        RegistryMode mode = catalog.settings().effectiveMode(command.subject());
        if (mode.isReadOnly()) {
            return new Rejected<>(ErrorCode.NOT_PERMITTED, Registration.readOnlyMessage(command.subject(), mode));
        }
        Map<String, @Nullable Object> settings =
                new LinkedHashMap<>(catalog.settings().config(command.subject()).orElse(Map.of()));
        command.changes().forEach((name, value) -> {
            if (value == null) {
                settings.remove(name);
            } else {
                settings.put(name, value);
            }
        });
        if (!fitsInHeap(command.subject(), catalog.settings().config(command.subject()), settings)) {
            return new Rejected<>(ErrorCode.NOT_PERMITTED, heap.reject("configure subject " + command.subject()));
        }
        decisionBuilder.emit(new SchemaEvent.ConfigSet(command.subject(), settings));
        return new Success<>(settings);
    }

    private boolean fitsInHeap(SubjectName subject, Optional<?> before, Object after) {
        return heap.admits(
                SchemaFootprint.ofSetting(subject, after) - SchemaFootprint.ofSetting(subject, before.orElse(null)));
    }

    /** Removes the records of deleted configs and modes whose keys differ from those of their tombstones. */
    static void removeStaleKeys(DecisionBuilder<SchemaEvent> decisionBuilder, SchemaCatalog catalog) {
        catalog.settings()
                .staleKeys()
                .forEach(key -> decisionBuilder.emit(new SchemaEvent.NonCanonicalKeyRemoved(key)));
    }

    /** Deletes the config and mode of a deleted subject. */
    static void clear(DecisionBuilder<SchemaEvent> decisionBuilder, SchemaCatalog catalog, SubjectName subject) {
        if (catalog.settings().mode(subject).isPresent()) {
            decisionBuilder.emit(new SchemaEvent.ModeSet(subject, null));
        }
        if (catalog.settings().config(subject).isPresent()) {
            decisionBuilder.emit(new SchemaEvent.ConfigSet(subject, null));
        }
        removeStaleKeys(decisionBuilder, catalog);
    }

    RegistryResult<Map<String, @Nullable Object>> delete(
            DecisionBuilder<SchemaEvent> decisionBuilder, DeleteConfig command) {
        SubjectName subject = command.subject();
        RegistryMode mode = catalog.settings().effectiveMode(subject);
        if (mode.isReadOnly()) {
            return new Rejected<>(ErrorCode.NOT_PERMITTED, Registration.readOnlyMessage(subject, mode));
        }
        Optional<Map<String, @Nullable Object>> before = catalog.settings().config(subject);
        if (before.isEmpty() && !subject.isContext()) {
            return new Rejected<>(
                    ErrorCode.NOT_CONFIGURED,
                    "Subject " + subject + " does not have subject-level compatibility configured.");
        }
        if (before.isPresent()) {
            decisionBuilder.emit(
                    new SchemaEvent.ConfigSet(subject, subject.equals(SubjectName.REGISTRY) ? Map.of() : null));
            removeStaleKeys(decisionBuilder, catalog);
        }
        return new Success<>(before.orElse(Map.of()));
    }

    RegistryResult<RegistryMode> setMode(DecisionBuilder<SchemaEvent> decisionBuilder, SetMode command) {
        SubjectName subject = command.subject();
        if (!subject.equals(SubjectName.REGISTRY)
                && !fitsInHeap(subject, catalog.settings().mode(subject), command.mode())) {
            return new Rejected<>(ErrorCode.NOT_PERMITTED, heap.reject("set the mode of subject " + subject));
        }
        boolean begins = command.mode() == RegistryMode.IMPORT
                && catalog.settings().effectiveMode(subject) != RegistryMode.IMPORT
                && !command.force();
        if (begins) {
            SubjectName scope = subject.equals(SubjectName.REGISTRY) ? SubjectName.GLOBAL : subject;
            List<SubjectName> there = catalog.subjects(scope, false);
            if (!there.isEmpty()) {
                return new Rejected<>(
                        ErrorCode.NOT_PERMITTED,
                        "Cannot switch to IMPORT mode because subjects already exist (" + there.size()
                                + " in total, including " + there.get(0) + "). Delete them first, or set force=true.");
            }
            if (!catalog.subjects(scope, true).isEmpty()) {
                decisionBuilder.emit(new SchemaEvent.HighestIds(catalog.highestIds()));
                clear(decisionBuilder, scope);
                decisionBuilder.emit(new SchemaEvent.SubjectCleared(subject));
            }
        }
        decisionBuilder.emit(new SchemaEvent.ModeSet(subject, command.mode()));
        return new Success<>(command.mode());
    }

    /** Soft-deleted versions would conflict with imported versions, which bring their own numbers. */
    private void clear(DecisionBuilder<SchemaEvent> decisionBuilder, SubjectName scope) {
        for (SubjectName subject : catalog.subjects(scope, true)) {
            for (SchemaVersion version : catalog.versions(subject).all(true)) {
                Deletion.remove(decisionBuilder, version);
            }
        }
    }

    RegistryResult<RegistryMode> delete(DecisionBuilder<SchemaEvent> decisionBuilder, DeleteMode command) {
        SubjectName subject = command.subject();
        Optional<RegistryMode> before = catalog.settings().mode(subject);
        if (before.isEmpty() && !subject.isContext()) {
            return new Rejected<>(
                    ErrorCode.NO_MODE, "Subject " + subject + " does not have a subject-level mode configured.");
        }
        if (before.isPresent()) {
            decisionBuilder.emit(new SchemaEvent.ModeSet(
                    subject, subject.equals(SubjectName.REGISTRY) ? RegistryMode.READWRITE : null));
        }
        if (command.recursive() && subject.isContext()) {
            catalog.settings().subjectsWithMode().stream()
                    .filter(other -> !other.isContext() && other.context().equals(subject.context()))
                    .forEach(other -> decisionBuilder.emit(new SchemaEvent.ModeSet(other, null)));
        }
        removeStaleKeys(decisionBuilder, catalog);
        return new Success<>(before.orElse(RegistryMode.READWRITE));
    }
}
