package io.millrace.log.wal;

import java.io.IOException;

/** Marks a log directory while it has WAL files, so that programs that would ignore them do not open it. */
public interface WalMarker {
    /** Durably sets or removes the mark. Does nothing if it is already in that state. */
    void setWalInUse(boolean inUse) throws IOException;
}
