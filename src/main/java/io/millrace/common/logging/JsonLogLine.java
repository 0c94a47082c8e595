package io.millrace.common.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.millrace.common.text.OneLine;
import io.vertx.core.json.JsonObject;
import java.time.Instant;

/**
 * Formats a log event as a JSON object: {@code time} in UTC, {@code level}, {@code logger}, {@code thread}, {@code
 * message}, and {@code error} and {@code stack} if the event has an exception. Immutable.
 */
final class JsonLogLine extends LayoutBase<ILoggingEvent> {
    @Override
    public String doLayout(ILoggingEvent event) {
        JsonObject line = new JsonObject()
                .put("time", Instant.ofEpochMilli(event.getTimeStamp()).toString())
                .put("level", event.getLevel().toString())
                .put("logger", event.getLoggerName())
                .put("thread", event.getThreadName())
                .put("message", event.getFormattedMessage());
        IThrowableProxy thrown = event.getThrowableProxy();
        if (thrown != null) {
            line.put("error", thrown.getClassName() + ": " + thrown.getMessage())
                    .put("stack", ThrowableProxyUtil.asString(thrown));
        }
        return OneLine.of(line.encode()) + "\n"; // The added escapes are valid JSON.
    }
}
