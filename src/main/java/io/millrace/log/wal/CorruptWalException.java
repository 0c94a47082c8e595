package io.millrace.log.wal;

import java.io.IOException;
import java.nio.file.Path;

/** Data that was durable in the WAL is unreadable. A frame that a power failure left incomplete is not corruption. */
public final class CorruptWalException extends IOException {
    private static final long serialVersionUID = 1L;

    CorruptWalException(Path file, String reason) {
        super("The write-ahead log file " + file + " is corrupt: " + reason
                + ". After a power failure, it may hold the only copy of acknowledged records on this broker."
                + " If the partitions have other in-sync replicas, or if the loss is acceptable, move all "
                + WalFile.PREFIX + "* files out of the directory and restart the broker.");
    }
}
