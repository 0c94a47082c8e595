package io.millrace.http.alert;

import java.util.OptionalLong;

/** An extension that backs up this broker. Any thread. */
@FunctionalInterface
public interface LastBackup {
    /** Returns the instant of the last complete backup in ms since the epoch, or empty if there has been none. */
    OptionalLong timeMs();

    /** A backup that lacks the records of the topics that are neither tiered nor compacted. */
    @FunctionalInterface
    interface ToRemoteStorage extends LastBackup {}
}
