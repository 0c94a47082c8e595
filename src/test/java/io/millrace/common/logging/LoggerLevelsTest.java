package io.millrace.common.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.millrace.common.Outcome;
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
    void aPackageNameSetsAndClearsTheLevelOfItsClasses() {
        assertThat(levels.check("io.millrace.log", "DEBUG")).isEqualTo(Outcome.done("DEBUG"));

        levels.set("io.millrace.log", "DEBUG");

        assertThat(recovery.getEffectiveLevel()).isEqualTo(Level.DEBUG);
        assertThat(broker.getEffectiveLevel()).isEqualTo(Level.INFO);
        assertThat(levels.describe()).containsEntry("io.millrace.log", "DEBUG");

        levels.clear("io.millrace.log");

        assertThat(recovery.getEffectiveLevel()).isEqualTo(Level.INFO);
    }

    @Test
    void aLoggerThatDoesNotExistIsRejected() {
        assertThat(levels.check("io.millrace.net", "DEBUG")).isInstanceOf(Outcome.Refused.class);
        assertThat(levels.describe()).doesNotContainKey("io.millrace.net");
    }
}
