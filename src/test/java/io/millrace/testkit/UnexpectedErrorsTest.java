package io.millrace.testkit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class UnexpectedErrorsTest {
    private final UnexpectedErrors errors = new UnexpectedErrors("^StorageHealth: .* is full");

    @Test
    void reportsUndeclaredErrorOnce() {
        errors.onOutput("2026-11-23 09:03:04.125 ERROR Flusher: flush 1 failed");
        errors.onOutput("node 2 | 2026-11-23 09:03:05.125 ERROR Flusher: flush 2 failed");

        assertThatThrownBy(errors::failIfAny)
                .hasMessageContaining("Flusher: flush 1 failed")
                .hasMessageNotContaining("flush 2");
        assertThatCode(errors::failIfAny).doesNotThrowAnyException();
    }

    @Test
    void reportsErrorInJsonFormat() {
        errors.onOutput("{\"level\":\"ERROR\",\"message\":\"flush failed\"}");

        assertThatThrownBy(errors::failIfAny).hasMessageContaining("flush failed");
    }

    @Test
    void acceptsDeclaredErrorsAndOtherLevels() {
        errors.onOutput("2026-11-23 09:03:04.125 ERROR StorageHealth: the disk is full");
        errors.onOutput("2026-11-23 09:03:04.125 WARN  Fetcher: the leader returned KAFKA_STORAGE_ERROR");
        errors.onOutput("{\"level\":\"INFO\",\"message\":\"ERROR\"}");

        assertThatCode(errors::failIfAny).doesNotThrowAnyException();
    }

    @Test
    void reportsUseOfUnsafeOnlyInTheFatJar() {
        String warning = "WARNING: sun.misc.Unsafe::getInt has been called by some.Library (file:%s)";
        errors.onOutput(warning.formatted("/releases/millrace.jar"));
        assertThatCode(errors::failIfAny).doesNotThrowAnyException();

        errors.onOutput(warning.formatted(FatJarNode.JAR));

        assertThatThrownBy(errors::failIfAny).hasMessageContaining("some.Library");
    }
}
