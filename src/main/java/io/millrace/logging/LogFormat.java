package io.millrace.logging;

/** The log output format. */
public enum LogFormat {
    /** Human-readable text. */
    TEXT,
    /** One JSON object per line. */
    JSON
}
