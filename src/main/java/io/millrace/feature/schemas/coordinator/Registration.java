package io.millrace.feature.schemas.coordinator;

import io.millrace.common.memory.HeapAccount;
import io.millrace.common.text.Whitespace;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.feature.schemas.coordinator.RegistryResult.ErrorCode;
import io.millrace.feature.schemas.coordinator.RegistryResult.Rejected;
import io.millrace.feature.schemas.coordinator.RegistryResult.Success;
import io.millrace.feature.schemas.coordinator.SchemaCommand.Register;
import io.millrace.feature.schemas.coordinator.SchemaCommand.Registered;
import io.millrace.metadata.controller.rollback.RollbackGaps;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** Assigns IDs and versions to schemas. Part of the registry's state machine. */
final class Registration {
    /** Not every consumer could read a larger record with its default configs. */
    private static final int MAX_RECORD_BYTES = 1_000_000;

    private static final int MAX_IDS = RollbackGaps.SCHEMA_IDS_PER_CONTEXT;

    private final SchemaCatalog catalog;
    private final HeapAccount heap;
    private final ToIntFunction<String> usedIds;
    private final SchemaEventCodec codec = new SchemaEventCodec();

    Registration(SchemaCatalog catalog, HeapAccount heap, ToIntFunction<String> usedIds) {
        this.usedIds = usedIds;
        this.heap = heap;
        this.catalog = catalog;
    }

    RegistryResult<Registered> register(DecisionBuilder<SchemaEvent> decisionBuilder, Register command) {
        SubjectName subject = command.subject();
        SubjectVersions versions = catalog.versions(subject);
        ContentKey content = ContentKey.of(subject, command.content());
        Optional<SchemaVersion> known = versions.find(content, false)
                .filter(version -> matchesRequested(command.id(), version.id())
                        && matchesRequested(command.version(), version.version()));
        if (known.isPresent()) {
            return new Success<>(new Registered(known.get().id(), known.get().version()));
        }
        RegistryMode mode = catalog.settings().effectiveMode(subject);
        return checkMode(mode, command)
                .or(() -> mode.acceptsClientIds() ? checkVersion(command, versions) : checkNewSchema(command, versions))
                .or(() -> checkId(command, content))
                .or(() -> checkReferences(command))
                .<RegistryResult<Registered>>map(denied -> denied)
                .orElseGet(() -> write(decisionBuilder, command, versions, content));
    }

    private static boolean matchesRequested(int wanted, int found) {
        return wanted == SchemaCommand.ANY || wanted == found;
    }

    private static Optional<Rejected<Registered>> checkMode(RegistryMode mode, Register command) {
        if (mode.isReadOnly()) {
            return Optional.of(new Rejected<>(ErrorCode.NOT_PERMITTED, readOnlyMessage(command.subject(), mode)));
        }
        if (command.id() == SchemaCommand.ANY && mode.acceptsClientIds()) {
            return reject(
                    ErrorCode.NOT_PERMITTED,
                    "Subject " + command.subject() + " is in " + mode
                            + " mode, which requires an explicit schema ID. Set the id field, or change the mode to READWRITE.");
        }
        return command.id() == SchemaCommand.ANY || mode.acceptsClientIds()
                ? Optional.empty()
                : reject(
                        ErrorCode.NOT_PERMITTED,
                        "Subject " + command.subject()
                                + " is not in import mode, so the registry assigns schema IDs. Omit id=" + command.id()
                                + ", or change the mode to IMPORT first.");
    }

    static String readOnlyMessage(SubjectName subject, RegistryMode mode) {
        return (subject.isContext() ? "The registry" : "Subject " + subject) + " is in " + mode
                + " mode. To allow changes, set the mode to READWRITE.";
    }

    /** Runs the checks that apply to new schemas but not to imported ones. */
    private Optional<Rejected<Registered>> checkNewSchema(Register command, SubjectVersions versions) {
        if (command.fingerprint() != SchemaRegistry.fingerprint(catalog, command.subject())) {
            return reject(
                    ErrorCode.OUTDATED,
                    "Subject " + command.subject() + " was modified after the compatibility check.");
        }
        int next = nextVersion(versions);
        Optional<String> badName = Whitespace.validationError(command.subject().name());
        if (next == 1 && badName.isPresent()) {
            return reject(ErrorCode.INVALID_SUBJECT, badName.get());
        }
        return matchesRequested(command.version(), next)
                ? Optional.empty()
                : reject(
                        ErrorCode.INVALID_SCHEMA,
                        "The next version of subject " + command.subject() + " must be " + next + ", not "
                                + command.version() + ".");
    }

    /** An import must not overwrite an active version. */
    private static Optional<Rejected<Registered>> checkVersion(Register command, SubjectVersions versions) {
        return versions.find(command.version())
                .filter(version -> !version.deleted())
                .flatMap(version -> reject(
                        ErrorCode.NOT_PERMITTED,
                        "Version " + version.version() + " of subject " + version.subject()
                                + " already exists with a different schema (ID " + version.id()
                                + "). Delete that version first."));
    }

    /** An ID permanently identifies one schema. */
    private Optional<Rejected<Registered>> checkId(Register command, ContentKey content) {
        String context = command.subject().context();
        boolean taken = command.id() != SchemaCommand.ANY
                && catalog.versionsById(context, command.id()).stream()
                        .anyMatch(version -> !version.hasContent(content));
        if (taken) {
            return reject(
                    ErrorCode.ID_DOES_NOT_MATCH,
                    "Schema ID " + command.id() + " is already used by a different schema: "
                            + where(context, command.id()) + ".");
        }
        return highestId(context) - skippedIds() < MAX_IDS
                        || command.id() != SchemaCommand.ANY
                        || catalog.idOf(content) != null
                ? Optional.empty()
                : reject(
                        ErrorCode.NOT_PERMITTED,
                        "Context '" + context + "' has reached the limit of " + MAX_IDS
                                + " schema IDs. Use another context.");
    }

    private int highestId(String context) {
        return Math.max(catalog.highestId(context), Math.max(usedIds.applyAsInt(context), skippedIds()));
    }

    /** Returns the highest ID that may have been assigned and forgotten in a metadata rollback, or 0. */
    private int skippedIds() {
        return usedIds.applyAsInt(RollbackGaps.ALL_SCHEMA_CONTEXTS);
    }

    private String where(String context, int id) {
        SchemaVersion version = catalog.versionsById(context, id).get(0);
        return "subject " + version.subject() + " version " + version.version();
    }

    /** References were resolved when the schema was parsed, but one may have been deleted since. */
    private Optional<Rejected<Registered>> checkReferences(Register command) {
        return command.content().references().stream()
                .filter(reference -> catalog.versions(command.subject().resolve(reference.subject()))
                        .find(reference.version())
                        .filter(version -> !version.deleted())
                        .isEmpty())
                .findFirst()
                .flatMap(reference -> reject(
                        ErrorCode.INVALID_SCHEMA,
                        "Version " + reference.version() + " of subject " + reference.subject()
                                + " not found for schema reference '" + reference.name() + "'."));
    }

    private static Optional<Rejected<Registered>> reject(ErrorCode fault, String message) {
        return Optional.of(new Rejected<>(fault, message));
    }

    private RegistryResult<Registered> write(
            DecisionBuilder<SchemaEvent> decisionBuilder,
            Register command,
            SubjectVersions versions,
            ContentKey content) {
        SubjectName subject = command.subject();
        Integer known = catalog.idOf(content);
        int id = command.id() != SchemaCommand.ANY
                ? command.id()
                : known != null ? known : highestId(subject.context()) + 1;
        int version = command.version() != SchemaCommand.ANY ? command.version() : nextVersion(versions);
        SchemaEvent.VersionWritten written =
                new SchemaEvent.VersionWritten(subject, version, id, command.content(), false);
        int sizeBytes = codec.valueBytes(written);
        if (sizeBytes > MAX_RECORD_BYTES) {
            return new Rejected<>(
                    ErrorCode.TOO_LARGE,
                    "The schema record is " + sizeBytes + " bytes, and the maximum is " + MAX_RECORD_BYTES
                            + ". Split the schema and use schema references.");
        }
        if (!heap.admits(SchemaFootprint.of(SchemaVersion.of(written, -1)))) {
            return new Rejected<>(ErrorCode.NOT_PERMITTED, heap.reject("register a schema under subject " + subject));
        }
        if (!catalog.hasContext(subject.context())) {
            decisionBuilder.emit(new SchemaEvent.ContextSet(subject.context(), true));
        }
        replaced(versions, id, version).forEach(old -> Deletion.remove(decisionBuilder, old));
        decisionBuilder.emit(written);
        return new Success<>(new Registered(id, version));
    }

    private static int nextVersion(SubjectVersions versions) {
        return versions.newest(true).map(SchemaVersion::version).orElse(0) + 1;
    }

    /**
     * Returns the soft-deleted versions that re-registering the schema makes obsolete, except those that are
     * referenced.
     */
    private List<SchemaVersion> replaced(SubjectVersions versions, int id, int version) {
        return versions.all(true).stream()
                .filter(old -> old.deleted() && old.id() == id && old.version() < version)
                .filter(old -> catalog.referrers(old.subject(), old.version()).isEmpty())
                .toList();
    }
}
