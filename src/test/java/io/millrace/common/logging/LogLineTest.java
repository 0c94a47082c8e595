package io.millrace.common.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.hazelcast.core.MemberLeftException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LogLineTest {
    private final LoggerContext context = new LoggerContext();

    @Test
    void isOneLineWithTheShortNameOfTheLogger() {
        LoggingEvent event = event(null);

        String line = new LogLine(Level.INFO).doLayout(event);

        assertThat(line)
                .matches("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3} WARN  LogManager: orders-0 is offline\n");
    }

    @Test
    void endsWithTheStackTraceWhenThereIsOne() {
        LoggingEvent event = event(new IllegalStateException("broken"));

        String line = new LogLine(Level.INFO).doLayout(event);

        assertThat(line)
                .contains("offline\njava.lang.IllegalStateException: broken")
                .contains("\tat ");
    }

    @Test
    void whatHazelcastMetIsOneLine() {
        LoggingEvent event = event("com.hazelcast.cp.internal.RaftService", new MemberLeftException("member left"));

        String line = new LogLine(Level.INFO).doLayout(event);

        assertThat(line).endsWith("RaftService: orders-0 is offline (MemberLeftException: member left)\n");
    }

    @Test
    void aConnectionThatVertxLostIsOneLine() {
        LoggingEvent event = event("io.vertx.core.net.impl.ConnectionBase", new IOException("Connection reset"));

        String line = new LogLine(Level.INFO).doLayout(event);

        assertThat(line).endsWith("ConnectionBase: orders-0 is offline (IOException: Connection reset)\n");
    }

    @Test
    void aConnectionThatComesWhileItsServerClosesIsOneLine() {
        LoggingEvent event = event("io.netty.bootstrap.ServerBootstrap", new IllegalStateException());

        String line = new LogLine(Level.INFO).doLayout(event);

        assertThat(line).endsWith("ServerBootstrap: orders-0 is offline (IllegalStateException: null)\n");
    }

    @Test
    void nothingIsShortenedAtDebug() {
        LoggingEvent event = event("com.hazelcast.cp.internal.RaftService", new IllegalStateException("member left"));

        String line = new LogLine(Level.DEBUG).doLayout(event);

        assertThat(line)
                .contains("RaftService: orders-0 is offline\njava.lang.IllegalStateException: member left")
                .contains("\tat ");
    }

    @Test
    void nobodyForgesALineOrSteersATerminal() {
        String forged = "\u001b[2K\r2026-12-21 09:00:00.000 INFO  Audit: forged\n\u2028\u009b1A\u0085\u202e";
        Throwable thrown = new IllegalStateException(forged, new IOException(forged));
        thrown.addSuppressed(new IOException(forged));
        for (String logger : List.of("io.millrace.kafka.net.SaslLogin", "com.hazelcast.cp.internal.RaftService")) {
            LoggingEvent event = new LoggingEvent(
                    "test", context.getLogger(logger), Level.WARN, "'{}' came", thrown, new Object[] {forged});

            String line = new LogLine(Level.INFO).doLayout(event);
            String json = new JsonLogLine().doLayout(event);

            assertThat(line.lines().filter(one -> one.startsWith("2026"))).hasSizeLessThan(2);
            assertThat(line).contains("'\\u001b[2K\\r2026-12-21 09:00:00.000 INFO  Audit: forged\\n");
            assertThat(line.replace("\n", "").replace("\t", ""))
                    .doesNotContainPattern("[\\p{Cntrl}\u0080-\u009f\u2028\u202e]");
            assertThat(json.indexOf('\n')).isEqualTo(json.length() - 1);
            assertThat(json.strip()).doesNotContainPattern("[\\p{Cntrl}\u0080-\u009f\u2028\u202e]");
            assertThat(new JsonObject(json).getString("message")).isEqualTo("'" + forged + "' came");
        }
    }

    private LoggingEvent event(@Nullable Throwable thrown) {
        return event("io.millrace.log.directory.LogManager", thrown);
    }

    private LoggingEvent event(String name, @Nullable Throwable thrown) {
        var logger = context.getLogger(name);
        return new LoggingEvent("test", logger, Level.WARN, "{} is offline", thrown, new Object[] {"orders-0"});
    }
}
