package io.millrace.coordinator;

/**
 * A side effect outside the state machine's log, such as a request to another broker. It runs once everything applied
 * so far is committed, and its result comes back as a command. After a failover, the new coordinator requests the
 * effect again unless the log shows that it completed. Implementations are immutable records.
 */
public interface Effect {}
