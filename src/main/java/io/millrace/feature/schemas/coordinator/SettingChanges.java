package io.millrace.feature.schemas.coordinator;

import io.millrace.common.memory.HeapAccount;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.feature.schemas.coordinator.RegistryResult.Denied;
import io.millrace.feature.schemas.coordinator.RegistryResult.Fault;
import io.millrace.feature.schemas.coordinator.RegistryResult.Granted;
import io.millrace.feature.schemas.coordinator.SchemaCommand.Configure;
import io.millrace.feature.schemas.coordinator.SchemaCommand.ForgetConfig;
import io.millrace.feature.schemas.coordinator.SchemaCommand.ForgetMode;
import io.millrace.feature.schemas.coordinator.SchemaCommand.SetMode;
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

    RegistryResult<Map<String, @Nullable Object>> configure(
            DecisionBuilder<SchemaEvent> decisionBuilder, Configure command) {
        RegistryMode mode = catalog.settings().modeInForce(command.subject());
        if (mode.isReadOnly()) {
            return new Denied<>(Fault.NOT_PERMITTED, Registration.readOnly(command.subject(), mode));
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
        if (!admits(command.subject(), catalog.settings().config(command.subject()), settings)) {
            return new Denied<>(Fault.NOT_PERMITTED, heap.reject("configure subject " + command.subject()));
        }
        decisionBuilder.emit(new SchemaEvent.Configured(command.subject(), settings));
        return new Granted<>(settings);
    }

    private boolean admits(SubjectName subject, Optional<?> before, Object after) {
        return heap.admits(
                SchemaFootprint.ofSetting(subject, after) - SchemaFootprint.ofSetting(subject, before.orElse(null)));
    }

    /** Removes the records of deleted configs and modes whose keys differ from those of their tombstones. */
    static void sweep(DecisionBuilder<SchemaEvent> decisionBuilder, SchemaCatalog catalog) {
        catalog.settings().staleKeys().forEach(key -> decisionBuilder.emit(new SchemaEvent.OddKeyRemoved(key)));
    }

    /** Deletes the config and mode of a deleted subject. */
    static void clear(DecisionBuilder<SchemaEvent> decisionBuilder, SchemaCatalog catalog, SubjectName subject) {
        if (catalog.settings().mode(subject).isPresent()) {
            decisionBuilder.emit(new SchemaEvent.ModeSet(subject, null));
        }
        if (catalog.settings().config(subject).isPresent()) {
            decisionBuilder.emit(new SchemaEvent.Configured(subject, null));
        }
        sweep(decisionBuilder, catalog);
    }

    RegistryResult<Map<String, @Nullable Object>> forget(
            DecisionBuilder<SchemaEvent> decisionBuilder, ForgetConfig command) {
        SubjectName subject = command.subject();
        RegistryMode mode = catalog.settings().modeInForce(subject);
        if (mode.isReadOnly()) {
            return new Denied<>(Fault.NOT_PERMITTED, Registration.readOnly(subject, mode));
        }
        Optional<Map<String, @Nullable Object>> before = catalog.settings().config(subject);
        if (before.isEmpty() && !subject.isContext()) {
            return new Denied<>(
                    Fault.NOT_CONFIGURED,
                    "Subject " + subject + " does not have subject-level compatibility configured.");
        }
        if (before.isPresent()) {
            decisionBuilder.emit(
                    new SchemaEvent.Configured(subject, subject.equals(SubjectName.REGISTRY) ? Map.of() : null));
            sweep(decisionBuilder, catalog);
        }
        return new Granted<>(before.orElse(Map.of()));
    }

    RegistryResult<RegistryMode> setMode(DecisionBuilder<SchemaEvent> decisionBuilder, SetMode command) {
        SubjectName subject = command.subject();
        if (!subject.equals(SubjectName.REGISTRY)
                && !admits(subject, catalog.settings().mode(subject), command.mode())) {
            return new Denied<>(Fault.NOT_PERMITTED, heap.reject("set the mode of subject " + subject));
        }
        boolean begins = command.mode() == RegistryMode.IMPORT
                && catalog.settings().modeInForce(subject) != RegistryMode.IMPORT
                && !command.force();
        if (begins) {
            SubjectName scope = subject.equals(SubjectName.REGISTRY) ? SubjectName.EVERYWHERE : subject;
            List<SubjectName> there = catalog.subjects(scope, false);
            if (!there.isEmpty()) {
                return new Denied<>(
                        Fault.NOT_PERMITTED,
                        "Cannot switch to IMPORT mode because subjects already exist (" + there.size()
                                + " in total, including " + there.get(0) + "). Delete them first, or set force=true.");
            }
            if (!catalog.subjects(scope, true).isEmpty()) {
                decisionBuilder.emit(new SchemaEvent.IdsGiven(catalog.highestIds()));
                clear(decisionBuilder, scope);
                decisionBuilder.emit(new SchemaEvent.SubjectCleared(subject));
            }
        }
        decisionBuilder.emit(new SchemaEvent.ModeSet(subject, command.mode()));
        return new Granted<>(command.mode());
    }

    /** Soft-deleted versions would conflict with imported versions, which bring their own numbers. */
    private void clear(DecisionBuilder<SchemaEvent> decisionBuilder, SubjectName scope) {
        for (SubjectName subject : catalog.subjects(scope, true)) {
            for (SchemaVersion version : catalog.versions(subject).all(true)) {
                Deletion.remove(decisionBuilder, version);
            }
        }
    }

    RegistryResult<RegistryMode> forget(DecisionBuilder<SchemaEvent> decisionBuilder, ForgetMode command) {
        SubjectName subject = command.subject();
        Optional<RegistryMode> before = catalog.settings().mode(subject);
        if (before.isEmpty() && !subject.isContext()) {
            return new Denied<>(
                    Fault.NO_MODE, "Subject " + subject + " does not have a subject-level mode configured.");
        }
        if (before.isPresent()) {
            decisionBuilder.emit(new SchemaEvent.ModeSet(
                    subject, subject.equals(SubjectName.REGISTRY) ? RegistryMode.READWRITE : null));
        }
        if (command.recursive() && subject.isContext()) {
            catalog.settings().withMode().stream()
                    .filter(other -> !other.isContext() && other.context().equals(subject.context()))
                    .forEach(other -> decisionBuilder.emit(new SchemaEvent.ModeSet(other, null)));
        }
        sweep(decisionBuilder, catalog);
        return new Granted<>(before.orElse(RegistryMode.READWRITE));
    }
}
