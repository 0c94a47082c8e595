package io.millrace.feature.schemas.coordinator;

import static io.millrace.feature.schemas.coordinator.RegistryDriver.content;
import static io.millrace.feature.schemas.coordinator.RegistryDriver.fault;
import static io.millrace.feature.schemas.coordinator.RegistryDriver.granted;
import static io.millrace.feature.schemas.coordinator.RegistryDriver.subject;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.schemas.coordinator.RegistryResult.ErrorCode;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteConfig;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteContext;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteMode;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteSubject;
import io.millrace.feature.schemas.coordinator.SchemaCommand.DeleteVersion;
import io.millrace.feature.schemas.coordinator.SchemaCommand.Registered;
import io.millrace.feature.schemas.coordinator.SchemaCommand.SetMode;
import io.millrace.feature.schemas.type.CompatibilityLevel;
import io.millrace.feature.schemas.type.SchemaReference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SchemaRegistryTest {
    private final RegistryDriver registry = new RegistryDriver();

    @Test
    void givesAContentOneIdInAContextWhateverItsSubject() {
        assertThat(registry.register("a", "1")).isEqualTo(new Registered(1, 1));
        assertThat(registry.register("a", "2")).isEqualTo(new Registered(2, 2));
        assertThat(registry.register("b", "2")).isEqualTo(new Registered(2, 1));
        registry.failOver();

        assertThat(registry.register("a", "1")).isEqualTo(new Registered(1, 1));
        assertThat(registry.register(":.dev:a", "9")).isEqualTo(new Registered(1, 1));
        assertThat(registry.copy().contexts()).containsExactly(".", ".dev");
        assertThat(registry.copy().versionsById(".", 2)).hasSize(2);
    }

    @Test
    void wantsASchemaComparedAgainWhenItsSubjectHasChanged() {
        long basis = SchemaRegistry.fingerprint(registry.copy(), subject("a"));
        registry.register("a", "1");
        SchemaCommand.Register late = new SchemaCommand.Register(subject("a"), content("2"), 0, 0, basis);

        assertThat(fault(registry.ask(late))).isEqualTo(ErrorCode.OUTDATED);

        long level = SchemaRegistry.fingerprint(registry.copy(), subject("a"));
        registry.configure("a", "FULL");
        assertThat(fault(registry.ask(new SchemaCommand.Register(subject("a"), content("2"), 0, 0, level))))
                .isEqualTo(ErrorCode.OUTDATED);
    }

    @Test
    void hidesFirstAndRemovesThen() {
        registry.register("a", "1");
        registry.register("a", "2");
        assertThat(fault(registry.ask(new DeleteVersion(subject("a"), 1, null))))
                .isEqualTo(ErrorCode.VERSION_NOT_SOFT_DELETED);
        assertThat(fault(registry.ask(new DeleteSubject(subject("a"), true))))
                .isEqualTo(ErrorCode.SUBJECT_NOT_SOFT_DELETED);

        assertThat(granted(registry.ask(new DeleteVersion(subject("a"), 2, content("2")))))
                .isEqualTo(2);
        assertThat(fault(registry.ask(new DeleteVersion(subject("a"), 2, content("2")))))
                .isEqualTo(ErrorCode.VERSION_SOFT_DELETED);
        assertThat(registry.copy().versionsById(".", 2))
                .as("still there for who has its id")
                .hasSize(1);
        assertThat(granted(registry.ask(new DeleteSubject(subject("a"), false))))
                .containsExactly(1);
        assertThat(fault(registry.ask(new DeleteSubject(subject("a"), false))))
                .isEqualTo(ErrorCode.SUBJECT_SOFT_DELETED);
        assertThat(registry.copy().subjects(SubjectName.GLOBAL, false)).isEmpty();

        assertThat(registry.register("a", "2")).as("back under its id").isEqualTo(new Registered(2, 3));
        registry.ask(new DeleteSubject(subject("a"), false));
        assertThat(granted(registry.ask(new DeleteSubject(subject("a"), true)))).containsExactly(1, 3);
        assertThat(fault(registry.ask(new DeleteSubject(subject("a"), true)))).isEqualTo(ErrorCode.SUBJECT_NOT_FOUND);
        assertThat(registry.copy().versionsById(".", 2)).isEmpty();
    }

    @Test
    void givesNoIdTwiceThoughItsSchemaIsGone() {
        registry.register("a", "1");
        registry.register("a", "2");
        registry.ask(new DeleteSubject(subject("a"), false));
        registry.ask(new DeleteSubject(subject("a"), true));
        registry.log().removeIf(event -> !(event instanceof SchemaEvent.HighestIds)); // As compaction leaves it.
        registry.failOver();

        assertThat(registry.register("b", "3").id()).isEqualTo(3);
    }

    @Test
    void keepsWhatOthersReferTo() {
        registry.register("base", "1");
        SchemaReference reference = new SchemaReference("Base", "base", 1);
        registry.register("user", "2", reference);

        assertThat(fault(registry.ask(new DeleteVersion(subject("base"), 1, content("1")))))
                .isEqualTo(ErrorCode.REFERENCED);
        assertThat(fault(registry.ask(new DeleteSubject(subject("base"), false))))
                .isEqualTo(ErrorCode.REFERENCED);
        granted(registry.ask(new DeleteSubject(subject("user"), false)));
        granted(registry.ask(new DeleteSubject(subject("base"), false)));
        assertThat(fault(registry.ask(new DeleteSubject(subject("base"), true))))
                .isEqualTo(ErrorCode.REFERENCED);
        assertThat(fault(registry.tryRegister("other", content("3", reference), 0, 0)))
                .isEqualTo(ErrorCode.INVALID_SCHEMA);
    }

    @Test
    void takesIdsAndVersionsInImportModeAlone() {
        assertThat(fault(registry.tryRegister("a", content("1"), 40, 3))).isEqualTo(ErrorCode.NOT_PERMITTED);
        granted(registry.ask(new SetMode(subject("a"), RegistryMode.IMPORT, false)));

        assertThat(granted(registry.tryRegister("a", content("1"), 40, 3))).isEqualTo(new Registered(40, 3));
        assertThat(granted(registry.tryRegister("a", content("1"), 40, 3))).isEqualTo(new Registered(40, 3));
        assertThat(fault(registry.tryRegister("a", content("2"), 40, 4))).isEqualTo(ErrorCode.ID_DOES_NOT_MATCH);
        assertThat(fault(registry.tryRegister("a", content("2"), 41, 3))).isEqualTo(ErrorCode.NOT_PERMITTED);
        assertThat(registry.register("b", "5").id()).isEqualTo(41);
        assertThat(fault(registry.ask(new SetMode(SubjectName.REGISTRY, RegistryMode.IMPORT, false))))
                .isEqualTo(ErrorCode.NOT_PERMITTED);
        assertThat(granted(registry.ask(new SetMode(SubjectName.REGISTRY, RegistryMode.IMPORT, true))))
                .isEqualTo(RegistryMode.IMPORT);
    }

    @Test
    void wantsToKnowTheIdOfWhatIsImported() {
        granted(registry.ask(new SetMode(subject("a"), RegistryMode.IMPORT, false)));

        assertThat(fault(registry.tryRegister("a", content("1"), 0, 0))).isEqualTo(ErrorCode.NOT_PERMITTED);
        assertThat(registry.copy().versionsById(".", 1)).isEmpty();
    }

    @Test
    void settingsGoWithTheirSubject() {
        registry.register("a", "1");
        registry.register("b", "2");
        registry.configure("a", "FULL");
        registry.configure("b", "FULL");
        granted(registry.ask(new SetMode(subject("a"), RegistryMode.READWRITE, false)));

        granted(registry.ask(new DeleteSubject(subject("a"), false)));
        granted(registry.ask(new DeleteVersion(subject("b"), 1, content("2"))));

        assertThat(registry.copy().settings().config(subject("a"))).isEmpty();
        assertThat(registry.copy().settings().mode(subject("a"))).isEmpty();
        assertThat(registry.copy().settings().config(subject("b"))).isEmpty();
    }

    /** Older versions of Karapace write the fields of a key in another order: to compaction it is another record. */
    @Test
    void settingsUnderKeysOfOtherFormsDoNotComeBack() {
        String key = "{\"keytype\":\"CONFIG\",\"magic\":0,\"subject\":\"a\"}";
        SchemaEvent old = new SchemaEvent.ConfigSet(subject("a"), Map.of("compatibilityLevel", "NONE"), key);
        SchemaEvent forgotten = new SchemaEvent.ConfigSet(subject("a"), null);
        registry.log().add(old);
        registry.log().add(forgotten); // By who knew nothing of other forms.
        registry.failOver();

        registry.log().remove(forgotten); // As compaction does with tombstones in the end.

        assertThat(registry.copy().settings().config(subject("a"))).isEmpty();

        registry.log().add(old);
        registry.failOver();
        granted(registry.ask(new DeleteConfig(subject("a"))));
        registry.log().removeIf(forgotten::equals);
        assertThat(registry.copy().settings().config(subject("a"))).isEmpty();
    }

    @Test
    void changesNothingThatIsReadOnly() {
        registry.register("a", "1");
        registry.ask(new SetMode(SubjectName.REGISTRY, RegistryMode.READONLY, false));
        registry.ask(new SetMode(subject("b"), RegistryMode.READWRITE, false));

        assertThat(fault(registry.tryRegister("a", content("2"), 0, 0))).isEqualTo(ErrorCode.NOT_PERMITTED);
        assertThat(registry.register("a", "1")).as("known already").isEqualTo(new Registered(1, 1));
        assertThat(fault(registry.ask(new DeleteSubject(subject("a"), false)))).isEqualTo(ErrorCode.NOT_PERMITTED);
        registry.register("b", "2");
        registry.ask(new SetMode(SubjectName.REGISTRY, RegistryMode.READONLY_OVERRIDE, false));
        assertThat(fault(registry.tryRegister("b", content("3"), 0, 0))).isEqualTo(ErrorCode.NOT_PERMITTED);
        granted(registry.ask(new DeleteMode(SubjectName.REGISTRY, false)));
        registry.register("a", "2");
        assertThat(fault(registry.ask(new DeleteMode(subject("a"), false)))).isEqualTo(ErrorCode.NO_MODE);
    }

    @Test
    void takesFromTheContextWhatASubjectDoesNotSay() {
        registry.configure(":.dev:", "FULL");
        registry.configure(":.__GLOBAL:", "NONE");
        registry.configure(":.dev:own", "FORWARD_TRANSITIVE");

        RegistrySettings settings = registry.copy().settings();
        assertThat(settings.compatibility(subject(":.dev:a"))).isEqualTo(CompatibilityLevel.FULL);
        assertThat(settings.compatibility(subject(":.dev:own"))).isEqualTo(CompatibilityLevel.FORWARD_TRANSITIVE);
        assertThat(settings.compatibility(subject("a"))).isEqualTo(CompatibilityLevel.NONE);
        registry.configure("", "BACKWARD_TRANSITIVE");
        assertThat(registry.copy().settings().compatibility(subject("a")))
                .isEqualTo(CompatibilityLevel.BACKWARD_TRANSITIVE);
        granted(registry.ask(new DeleteConfig(SubjectName.REGISTRY)));
        granted(registry.ask(new DeleteConfig(subject(":.dev:own"))));
        assertThat(fault(registry.ask(new DeleteConfig(subject(":.dev:own"))))).isEqualTo(ErrorCode.NOT_CONFIGURED);
        assertThat(registry.copy().settings().compatibility(subject("a"))).isEqualTo(CompatibilityLevel.NONE);
    }

    @Test
    void forgetsContextsThatAreEmpty() {
        registry.register(":.dev:a", "1");
        assertThat(fault(registry.ask(new DeleteContext(".dev")))).isEqualTo(ErrorCode.CONTEXT_NOT_EMPTY);
        registry.ask(new DeleteSubject(subject(":.dev:a"), false));
        registry.ask(new DeleteSubject(subject(":.dev:a"), true));
        granted(registry.ask(new DeleteContext(".dev")));
        assertThat(registry.copy().contexts()).isEqualTo(List.of("."));
    }

    @Test
    void refusesWhatIsTooLargeForARecord() {
        assertThat(fault(registry.tryRegister("a", content("\"".repeat(600_000)), 0, 0)))
                .isEqualTo(ErrorCode.TOO_LARGE);
        assertThat(registry.log()).isEmpty();
    }
}
