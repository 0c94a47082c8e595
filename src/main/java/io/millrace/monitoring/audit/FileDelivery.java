package io.millrace.monitoring.audit;

import io.millrace.security.audit.AuditEventQueue;
import io.millrace.security.audit.EventFile;
import io.millrace.common.Clock;
import io.millrace.common.FileErrorMessages;
import java.io.IOException;

/** Writes audit events to a file and retries failed writes. Confined to one thread at a time. */
public final class FileDelivery {
    /** Limits fsync to 1/SHARE of the disk's time, leaving the rest for records. */
    private static final long SHARE = 20;

    private final AuditEventQueue events;
    private final EventFile file;
    private final Clock clock;
    private long forcedNanos;
    /** 0 until the first fsync. */
    private long restNanos;

    public FileDelivery(AuditEventQueue events, EventFile file, Clock clock) {
        this.events = events;
        this.file = file;
        this.clock = clock;
    }

    /** Writes the pending events. Blocks on disk I/O. */
    void deliver() {
        try {
            for (AuditEventQueue.Batch batch = events.next(); !batch.isEmpty(); batch = events.next()) {
                write(batch);
                events.written(batch.lines().size());
            }
        } catch (IOException failure) {
            events.failed(FileErrorMessages.of(failure));
        }
    }

    /** Changes and denials are fsynced immediately if fsync is fast, otherwise together with later ones. */
    private void write(AuditEventQueue.Batch batch) throws IOException {
        long beganNanos = clock.nowNanos();
        boolean forces = batch.important() && (restNanos == 0 || beganNanos - forcedNanos >= restNanos);
        file.append(batch.lines(), forces);
        if (forces) {
            forcedNanos = clock.nowNanos();
            restNanos = (forcedNanos - beganNanos) * SHARE;
        }
    }

    AuditEventQueue events() {
        return events;
    }
}
