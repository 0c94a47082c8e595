package io.millrace.http.alert;

import java.util.OptionalLong;

/** The extension that tells when {@code millrace backup} last copied this broker. Any thread. */
@FunctionalInterface
public interface LastBackup {
    /** Returns the instant of the last complete backup in ms since the epoch, or empty if there has been none. */
    OptionalLong timeMs();
}
