package io.millrace.storage;

import io.millrace.common.Clock;
import io.millrace.common.TopicPartition;
import io.millrace.common.memory.HeapAccount;
import io.millrace.common.memory.HeapBudget;
import io.millrace.common.memory.HeapUse;
import io.millrace.storage.file.DeletionQueue;
import io.millrace.storage.file.FileOpener;
import io.millrace.storage.file.OpenFiles;
import io.millrace.storage.file.PreallocationBudget;
import io.millrace.storage.producer.ProducerMemory;
import io.millrace.storage.producer.ProducerStateManager;
import java.nio.file.Path;

/**
 * What every log of a node shares. Immutable.
 *
 * @param files opens and closes record files
 * @param partitionHeap is charged for sealed segments, which the metadata does not count
 * @param deletions takes renamed files for their later removal
 * @param backlog counts what the checkpoints do not say yet
 * @param checkpoints to be written early where they would say too much
 */
public record LogEnvironment(
        Clock clock,
        OpenFiles files,
        PreallocationBudget preallocation,
        ProducerMemory producerMemory,
        HeapAccount partitionHeap,
        DeletionQueue deletions,
        RecoveryBacklog backlog,
        Checkpoints checkpoints,
        int producerIdExpirationMs) {
    /** For a node that begins: nothing waits for its deletion or its checkpoint. */
    public static LogEnvironment create(Clock clock, FileOpener opener, int producerIdExpirationMs, HeapBudget heap) {
        return new LogEnvironment(
                clock,
                OpenFiles.withinProcessLimit(opener),
                new PreallocationBudget(),
                new ProducerMemory(heap.account(HeapUse.PRODUCERS)),
                heap.account(HeapUse.PARTITIONS),
                new DeletionQueue(clock),
                new RecoveryBacklog(),
                new Checkpoints(),
                producerIdExpirationMs);
    }

    /** The same with the default heap limits. */
    public static LogEnvironment create(Clock clock, FileOpener opener, int producerIdExpirationMs) {
        return create(clock, opener, producerIdExpirationMs, HeapBudget.ofThisJvm());
    }

    /** An empty producer state for a log. */
    ProducerStateManager newProducers(TopicPartition partition, Path directory) {
        return new ProducerStateManager(partition, directory, producerIdExpirationMs, producerMemory);
    }

    public FileOpener opener() {
        return files.opener();
    }
}
