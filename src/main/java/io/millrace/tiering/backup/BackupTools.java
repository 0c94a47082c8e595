package io.millrace.tiering.backup;

import io.millrace.common.Clock;
import io.millrace.partition.waiting.BlockingPool;
import io.millrace.store.ObjectNames;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What the backups of a node need. Immutable.
 *
 * @param mayDelete false while another process may be running as this node
 */
public record BackupTools(
        int nodeId,
        StoreRequests store,
        Supplier<ObjectNames> names,
        BlockingPool files,
        Clock clock,
        RandomGenerator random,
        BooleanSupplier mayDelete) {}
