package io.millrace.common.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.LayoutBase;

/**
 * A layout that delegates to the currently selected log format. Thread-safe because the selection is one volatile
 * reference.
 */
final class LogLayout extends LayoutBase<ILoggingEvent> {
    private static volatile LogFormat currentFormat = LogFormat.TEXT;

    private final LogLine text;
    private final JsonLogLine json = new JsonLogLine();

    LogLayout(Level logged) {
        this.text = new LogLine(logged);
    }

    /** Selects the format for all loggers in this process. */
    static void setFormat(LogFormat format) {
        currentFormat = format;
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        return currentFormat == LogFormat.JSON ? json.doLayout(event) : text.doLayout(event);
    }
}
