package io.millrace.common.logging;

/** The log output format. */
public enum LogFormat {
    /** Human-readable text. */
    TEXT,
    /** One JSON object per line. */
    JSON
}
