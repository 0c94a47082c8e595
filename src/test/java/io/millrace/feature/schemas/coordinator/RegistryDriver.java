package io.millrace.feature.schemas.coordinator;

import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.coordinator.CoordinatorDriver;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.feature.schemas.coordinator.SchemaCommand.Registered;
import io.millrace.feature.schemas.type.SchemaReference;
import java.util.List;
import java.util.Map;

/** A registry, run by hand, with a copy that follows its log as those of other nodes do. Owned by one test. */
final class RegistryDriver extends CoordinatorDriver<SchemaEvent, SchemaRegistry> {
    private static final SchemaEventCodec CODEC = new SchemaEventCodec();

    RegistryDriver() {
        super(
                () -> new SchemaRegistry(HeapBudget.ofThisJvm().account(HeapUse.SCHEMAS), context -> 0),
                RegistryDriver::throughTheLog);
    }

    private static SchemaEvent throughTheLog(SchemaEvent event) {
        EncodedEvent encoded = CODEC.encode(event);
        return CODEC.decode(encoded.key(), encoded.value()).orElseThrow();
    }

    /** A copy as it is when it has read the whole log. */
    SchemaCatalog copy() {
        SchemaCatalog copy = new SchemaCatalog();
        for (int offset = 0; offset < log().size(); offset++) {
            copy.apply(throughTheLog(log().get(offset)), offset);
        }
        return copy;
    }

    static SubjectName subject(String name) {
        return SubjectName.of(name);
    }

    static SchemaContent content(String text, SchemaReference... references) {
        return new SchemaContent(SchemaContent.AVRO, text, List.of(references), null, null);
    }

    <T> RegistryResult<T> ask(SchemaCommand<T> command) {
        return send(command).reply();
    }

    RegistryResult<Registered> tryRegister(String subject, SchemaContent content, int id, int version) {
        long basis = SchemaRegistry.fingerprint(copy(), subject(subject));
        return ask(new SchemaCommand.Register(subject(subject), content, id, version, basis));
    }

    Registered register(String subject, String text, SchemaReference... references) {
        return granted(tryRegister(subject, content(text, references), SchemaCommand.ANY, SchemaCommand.ANY));
    }

    static <T> T granted(RegistryResult<T> registryResult) {
        if (registryResult instanceof RegistryResult.Success<T> granted) {
            return granted.value();
        }
        throw new AssertionError(registryResult.toString());
    }

    static RegistryResult.ErrorCode fault(RegistryResult<?> registryResult) {
        if (registryResult instanceof RegistryResult.Rejected<?> denied) {
            return denied.errorCode();
        }
        throw new AssertionError(registryResult.toString());
    }

    void configure(String subject, String level) {
        granted(ask(new SchemaCommand.UpdateConfig(subject(subject), Map.of(RegistrySettings.COMPATIBILITY, level))));
    }
}
