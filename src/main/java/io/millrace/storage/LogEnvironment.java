package io.millrace.storage;

import io.millrace.common.Clock;
import io.millrace.storage.file.DeletionQueue;
import io.millrace.storage.file.FileOpener;
import io.millrace.storage.file.OpenFiles;
import io.millrace.storage.file.PreallocationBudget;

/**
 * What every log of a node shares. Immutable.
 *
 * @param files opens and closes record files
 * @param deletions takes renamed files for their later removal
 * @param backlog counts what the checkpoints do not say yet
 * @param checkpoints to be written early where they would say too much
 */
public record LogEnvironment(
        Clock clock,
        OpenFiles files,
        PreallocationBudget preallocation,
        DeletionQueue deletions,
        RecoveryBacklog backlog,
        Checkpoints checkpoints,
        int producerIdExpirationMs) {
    /** For a node that begins: nothing waits for its deletion or its checkpoint. */
    public static LogEnvironment create(Clock clock, FileOpener opener, int producerIdExpirationMs) {
        return new LogEnvironment(
                clock,
                OpenFiles.withinProcessLimit(opener),
                new PreallocationBudget(),
                new DeletionQueue(clock),
                new RecoveryBacklog(),
                new Checkpoints(),
                producerIdExpirationMs);
    }

    public FileOpener opener() {
        return files.opener();
    }
}
