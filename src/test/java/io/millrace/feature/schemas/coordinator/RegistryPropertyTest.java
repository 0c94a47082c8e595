package io.millrace.feature.schemas.coordinator;

import static io.millrace.feature.schemas.coordinator.RegistryDriver.content;
import static io.millrace.feature.schemas.coordinator.RegistryDriver.subject;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.schemas.coordinator.SchemaCommand.Registered;
import io.millrace.testkit.Seeds;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random lives of a registry with failovers and a log that is compacted: an id stands for one content, whatever happens. */
@Tag("slow")
class RegistryPropertyTest {
    private static final SchemaEventCodec CODEC = new SchemaEventCodec();

    private final RegistryDriver registry = new RegistryDriver();
    private final Map<Integer, String> textsById = new HashMap<>();

    @RepeatedTest(10)
    void neverGivesAnIdToTwoContents(RepetitionInfo repetition) {
        Random random = Seeds.random("RegistryPropertyTest", repetition.getCurrentRepetition());
        for (int step = 0; step < 200; step++) {
            SubjectName subject = subject("s" + random.nextInt(5));
            switch (random.nextInt(10)) {
                case 0 -> registry.ask(new SchemaCommand.DeleteSubject(subject, random.nextBoolean()));
                case 1 -> deleteVersion(subject, random);
                case 2 -> registry.failOver();
                case 3 -> {
                    compact();
                    registry.failOver();
                }
                default -> register(subject, "text" + random.nextInt(30));
            }
        }
        SchemaCatalog copy = registry.copy();
        compact();
        assertThat(everything(registry.copy())).isEqualTo(everything(copy));
    }

    @Test
    void compactionLeavesNothingOfPermanentlyDeletedSubjects() {
        for (int number = 0; number < 3; number++) {
            SubjectName subject = subject("s" + number);
            register(subject, "text" + number);
            RegistryDriver.granted(registry.ask(new SchemaCommand.DeleteSubject(subject, false)));
            RegistryDriver.granted(registry.ask(new SchemaCommand.DeleteSubject(subject, true)));
        }

        compact();

        assertThat(registry.log()).singleElement().isInstanceOf(SchemaEvent.HighestIds.class);
    }

    private void register(SubjectName subject, String text) {
        Registered registered = RegistryDriver.granted(registry.tryRegister(subject.toString(), content(text), 0, 0));
        assertThat(textsById.merge(registered.id(), text, (old, other) -> old)).isEqualTo(text);
        assertThat(registry.copy()
                        .versions(subject)
                        .find(registered.version())
                        .orElseThrow()
                        .guid())
                .isEqualTo(content(text).guid());
    }

    private void deleteVersion(SubjectName subject, Random random) {
        List<SchemaVersion> versions = registry.copy().versions(subject).all(true);
        if (!versions.isEmpty()) {
            SchemaVersion version = versions.get(random.nextInt(versions.size()));
            String text = textsById.getOrDefault(version.id(), "");
            registry.ask(new SchemaCommand.DeleteVersion(
                    subject, version.version(), version.deleted() ? null : content(text)));
        }
    }

    /** Keeps the last record of each key, and no tombstones. */
    private void compact() {
        Map<ByteBuffer, SchemaEvent> last = new LinkedHashMap<>();
        for (SchemaEvent event : registry.log()) {
            ByteBuffer key = CODEC.encode(event).key();
            last.remove(key);
            last.put(key, event);
        }
        registry.log().clear();
        last.values().stream()
                .filter(event -> CODEC.encode(event).value() != null)
                .forEach(registry.log()::add);
    }

    private static List<String> everything(SchemaCatalog catalog) {
        return catalog.subjects(SubjectName.GLOBAL, true).stream()
                .flatMap(subject -> catalog.versions(subject).all(true).stream())
                .map(version ->
                        version.subject() + " " + version.version() + " " + version.id() + " " + version.deleted())
                .toList();
    }
}
