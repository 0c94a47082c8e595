package io.millrace.feature.iceberg.runtime;

/**
 * An alert about a table. Immutable.
 *
 * @param kind the alert name, which together with the table identifies the alert while it is active
 */
public record TableAlert(String kind, String table, String message) {}
