package io.millrace.fault.power;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.LoggerFactory;

/** Takes the log of the brokers in this process off the console, and keeps its last lines for a failure report. Thread-safe. */
public final class BrokerLog extends AppenderBase<ILoggingEvent> {
    private static final int LINES_MAX = 400;

    private final Deque<String> lines = new ArrayDeque<>();
    private int replays;

    private BrokerLog() {}

    public static BrokerLog capture() {
        Logger logger = (Logger) LoggerFactory.getLogger("io.millrace");
        BrokerLog log = new BrokerLog();
        log.setContext(logger.getLoggerContext());
        log.start();
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(log);
        return log;
    }

    public static boolean isReplay(String line) {
        return line.contains("Replayed") && line.contains("write-ahead log");
    }

    @Override
    protected synchronized void append(ILoggingEvent event) {
        String message = event.getFormattedMessage();
        if (isReplay(message)) {
            replays++;
        }
        if (lines.size() == LINES_MAX) {
            lines.removeFirst();
        }
        String cause =
                event.getThrowableProxy() == null ? "" : "\n" + ThrowableProxyUtil.asString(event.getThrowableProxy());
        lines.addLast(event.getLevel() + " " + message + cause);
    }

    /** Returns how often a broker has replayed the write-ahead log of a log directory. */
    public synchronized int replays() {
        return replays;
    }

    public synchronized String lastLines() {
        return String.join("\n", lines);
    }
}
