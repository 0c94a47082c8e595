package io.millrace.common.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.millrace.common.Outcome;
import io.millrace.testkit.InstalledFeatures;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LoggerLevelsTest {
    private final LoggerContext loggers = new LoggerContext();
    private final LoggerLevels levels = new LoggerLevels(loggers);
    private final Logger recovery = loggers.getLogger("io.millrace.log.recovery.LogRecovery");
    private final Logger broker = loggers.getLogger("io.millrace.server.MillraceBroker");

    @BeforeEach
    void startAtInfo() {
        levels.set(LoggerLevels.ROOT, "INFO");
    }

    @Test
    void anOldPackageNameSetsAndClearsTheLevelOfItsClasses() {
        assertThat(levels.check("io.millrace.storage", "DEBUG")).isEqualTo(Outcome.done("DEBUG"));

        levels.set("io.millrace.storage", "DEBUG");

        assertThat(recovery.getEffectiveLevel()).isEqualTo(Level.DEBUG);
        assertThat(broker.getEffectiveLevel()).isEqualTo(Level.INFO);
        assertThat(levels.describe())
                .containsEntry("io.millrace.storage", "DEBUG")
                .containsEntry("io.millrace.log", "DEBUG");

        levels.clear("io.millrace.storage");

        assertThat(recovery.getEffectiveLevel()).isEqualTo(Level.INFO);
    }

    @Test
    void anOldClassNameSetsOnlyThatClass() {
        Logger cleaner = loggers.getLogger("io.millrace.metadata.service.ExpiredTokenCleaner");

        levels.set("io.millrace.service.metadata.TokenUpkeep", "TRACE");

        assertThat(cleaner.getEffectiveLevel()).isEqualTo(Level.TRACE);
        assertThat(levels.describe()).containsEntry("io.millrace.metadata.service", "INFO");
    }

    @Test
    void theNameOfASplitPackageSetsAllOfItsParts() {
        Logger topics = loggers.getLogger("io.millrace.metadata.service.TopicService");
        Logger groups = loggers.getLogger("io.millrace.coordinator.group.service.GroupMonitor");

        levels.set("io.millrace.service", "WARN");

        assertThat(List.of(topics, groups, recovery))
                .map(Logger::getEffectiveLevel)
                .containsExactly(Level.WARN, Level.WARN, Level.INFO);
    }

    @Test
    void anOldNameWhoseLoggerDoesNotExistIsRejected() {
        assertThat(levels.check("io.millrace.net", "DEBUG")).isInstanceOf(Outcome.Refused.class);
        assertThat(levels.describe()).doesNotContainKey("io.millrace.net");
    }

    /** Fails when a class or package is renamed and the resource is not updated. */
    @Test
    void everyOldNameLeadsToExistingCode() {
        RenamedLoggers renamed = new RenamedLoggers();

        assertThat(renamed.oldNames().stream().flatMap(old -> renamed.currentNames(old).stream()))
                .filteredOn(name -> !name.startsWith("io.millrace.feature.")
                        || InstalledFeatures.contains(name.split("\\.", -1)[3]))
                .isNotEmpty()
                .filteredOn(name -> Stream.of("", ".java")
                        .noneMatch(suffix -> Files.exists(Path.of("src/main/java", name.replace('.', '/') + suffix))))
                .isEmpty();
    }
}
