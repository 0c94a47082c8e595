package io.millrace.common.logging;

/** Sets the log level and format of this process. The level must be set before the first logger is created. */
public final class LogSettings {
    public static final String LEVEL_VARIABLE = "MILLRACE_LOG_LEVEL";
    static final String LEVEL_PROPERTY = "millrace.log.level";

    private LogSettings() {}

    /** Sets the format of all subsequent lines. */
    public static void apply(LogFormat format) {
        LogLayout.setFormat(format);
    }

    /** Sets the level that {@link LogConfigurator} will use. */
    public static void apply(LogLevel level) {
        System.setProperty(LEVEL_PROPERTY, level.name());
    }
}
