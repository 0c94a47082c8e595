package io.millrace.common.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RecentLogTest {
    private final RecentLog recent = new RecentLog(40_000);

    private void log(String logger, Level level, String pattern, Object... arguments) {
        recent.append(new LoggingEvent("", new LoggerContext().getLogger(logger), level, pattern, null, arguments));
    }

    @Test
    void keepsOnlyTheLatestEvents() {
        for (int number = 0; number < 1_000; number++) {
            log("io.millrace.server.Broker", Level.INFO, "Event {}.", number);
        }

        assertThat(recent.text())
                .hasSizeLessThan(40_100)
                .startsWith("# Earlier events")
                .endsWith("Event 999.\n")
                .doesNotContain("Event 0.");
    }

    @Test
    void withholdsTextThatCouldQuoteARecord() {
        log("io.millrace.http.proxy.Produce", Level.WARN, "{} rejected {}: {}", "orders", 7, "found \"CANARY\"");
        log("io.millrace.server.Broker", Level.ERROR, "Failed", new NumberFormatException("For input CANARY"));
        log("io.millrace.server.Broker", Level.DEBUG, "Read {}", "CANARY");
        log("org.example.Library", Level.WARN, "Cannot parse CANARY");

        assertThat(recent.text())
                .contains("orders rejected 7: [withheld]", "NumberFormatException", "\tat io.millrace")
                .doesNotContain("CANARY");
    }

    @Test
    void keepsTheReasonsOfDiskErrors() {
        log("io.millrace.log.Log", Level.ERROR, "Cannot {}", "append a batch", new IOException("No space left"));

        assertThat(recent.text()).contains("Cannot append a batch", "No space left");
    }
}
