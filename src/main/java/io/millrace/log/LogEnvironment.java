package io.millrace.log;

import io.millrace.common.Clock;
import io.millrace.common.TopicPartition;
import io.millrace.common.concurrent.BackgroundBudget;
import io.millrace.common.file.Mounts;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.log.checkpoint.Checkpoints;
import io.millrace.log.checkpoint.RecoveryBacklog;
import io.millrace.log.file.DeletionQueue;
import io.millrace.log.file.DirectoryFsyncs;
import io.millrace.log.file.FileOpener;
import io.millrace.log.file.OpenFiles;
import io.millrace.log.file.SetAsideLogs;
import io.millrace.log.producer.ProducerMemory;
import io.millrace.log.producer.ProducerStateManager;
import io.millrace.log.wal.WriteAheadLogs;
import java.nio.file.Path;

/**
 * The resources shared by all logs of a broker. Immutable.
 *
 * @param files opens and closes segment files
 * @param partitionHeap is charged for sealed segments, which the metadata does not count
 * @param deletions queues renamed files for delayed deletion
 * @param setAside keeps the records that cannot be served and must not be deleted
 * @param backlog counts the flushed bytes that are not checkpointed yet
 * @param checkpoints writes checkpoints early when they would otherwise be ahead of a log
 */
public record LogEnvironment(
        Clock clock,
        OpenFiles files,

        ProducerMemory producerMemory,
        HeapAccount partitionHeap,
        DeletionQueue deletions,
        SetAsideLogs setAside,
        RecoveryBacklog backlog,
        Checkpoints checkpoints,
        WriteAheadLogs writeAheadLogs,
        DirectoryFsyncs directoryFsyncs,
        Mounts mounts,
        BackgroundBudget background,
        int producerIdExpirationMs) {
    /** Creates the environment of a starting broker, with no pending deletions or checkpoints. */
    public static LogEnvironment create(Clock clock, FileOpener opener, int producerIdExpirationMs, HeapBudget heap) {
        OpenFiles files = OpenFiles.withinProcessLimit(opener);
        return new LogEnvironment(
                clock,
                files,
                new ProducerMemory(heap.account(HeapUse.PRODUCERS)),
                heap.account(HeapUse.PARTITIONS),
                new DeletionQueue(clock),
                new SetAsideLogs(clock, files),
                new RecoveryBacklog(),
                new Checkpoints(),
                new WriteAheadLogs(),
                new DirectoryFsyncs(),
                new Mounts(),
                new BackgroundBudget(clock),
                producerIdExpirationMs);
    }

    /** Creates an environment with the default heap limits. */
    public static LogEnvironment create(Clock clock, FileOpener opener, int producerIdExpirationMs) {
        return create(clock, opener, producerIdExpirationMs, HeapBudget.ofThisJvm());
    }

    /** An empty producer state for a log. */
    public ProducerStateManager newProducers(TopicPartition partition, Path directory) {
        return new ProducerStateManager(partition, directory, producerIdExpirationMs, producerMemory, clock::nowMs);
    }

    public FileOpener opener() {
        return files.opener();
    }
}
