package io.millrace.feature.schemas.coordinator;

import io.millrace.common.memory.HeapAccount;
import io.millrace.coordinator.Command;
import io.millrace.coordinator.Coordinator;
import io.millrace.coordinator.Decision;
import io.millrace.coordinator.DecisionBuilder;
import io.millrace.coordinator.ReplyToken;
import io.millrace.coordinator.TimerKey;
import java.util.function.ToIntFunction;

/**
 * The coordinator of {@code _schemas}, and the only component that assigns IDs and versions. Schemas are parsed and
 * checked for compatibility before they arrive here; {@link #fingerprint} detects whether that check is still valid. All of
 * its state is durable.
 */
public final class SchemaRegistry implements Coordinator<SchemaEvent> {
    private final SchemaCatalog catalog = new SchemaCatalog();
    private final Registration registration;
    private final Deletion deletion = new Deletion(catalog);
    private final SettingChanges changes;

    /**
     * Creates an empty registry.
     *
     * @param heap limits additions; the broker's replica of the catalog keeps it up to date
     * @param usedIds the highest ID that a context has used, even if the log no longer has it
     */
    public SchemaRegistry(HeapAccount heap, ToIntFunction<String> usedIds) {
        this.registration = new Registration(catalog, heap, usedIds);
        this.changes = new SettingChanges(catalog, heap);
    }

    /**
     * Returns a fingerprint of the inputs to a subject's compatibility check. If it changes, the check must be
     * repeated.
     */
    public static long fingerprint(SchemaCatalog catalog, SubjectName subject) {
        return 31 * catalog.versions(subject).fingerprint()
                + catalog.settings().effectiveConfig(subject).hashCode();
    }

    @Override
    public <R> Decision<SchemaEvent> decide(Command<R> command, ReplyToken<R> replyTo, long nowMs) {
        DecisionBuilder<SchemaEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        decisionBuilder.respond(replyTo, handle(decisionBuilder, command));
        return decisionBuilder.build();
    }

    @SuppressWarnings("unchecked") // Each handler below returns the result type of its command.
    private <R> R handle(DecisionBuilder<SchemaEvent> decisionBuilder, Command<R> command) {
        return (R) execute(decisionBuilder, (SchemaCommand<?>) command);
    }

    private RegistryResult<?> execute(DecisionBuilder<SchemaEvent> decisionBuilder, SchemaCommand<?> command) {
        return switch (command) {
            case SchemaCommand.DryRun<?> dryRun ->
                execute(new DecisionBuilder<>(decisionBuilder.nowMs(), discarded -> {}), dryRun.command());
            case SchemaCommand.Register register -> registration.register(decisionBuilder, register);
            case SchemaCommand.DeleteVersion delete -> deletion.delete(decisionBuilder, delete);
            case SchemaCommand.DeleteSubject delete -> deletion.delete(decisionBuilder, delete);
            case SchemaCommand.DeleteContext delete -> deletion.delete(decisionBuilder, delete);
            case SchemaCommand.UpdateConfig configure -> changes.updateConfig(decisionBuilder, configure);
            case SchemaCommand.DeleteConfig forget -> changes.delete(decisionBuilder, forget);
            case SchemaCommand.SetMode set -> changes.setMode(decisionBuilder, set);
            case SchemaCommand.DeleteMode delete -> changes.delete(decisionBuilder, delete);
        };
    }

    @Override
    public Decision<SchemaEvent> onTimer(TimerKey timer, long nowMs) {
        throw new IllegalArgumentException("unexpected timer in the schema registry: " + timer);
    }

    @Override
    public void apply(SchemaEvent event) {
        catalog.apply(event, -1);
    }

    @Override
    public Decision<SchemaEvent> onLoaded(long nowMs) {
        DecisionBuilder<SchemaEvent> decisionBuilder = new DecisionBuilder<>(nowMs, this::apply);
        SettingChanges.removeStaleKeys(decisionBuilder, catalog);
        return decisionBuilder.build();
    }
}
