package io.millrace.feature;

import io.millrace.common.Extensions;
import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.runtime.ControllerVerticle;
import io.millrace.partition.HostedPartitions;
import io.millrace.partition.waiting.BlockingPool;
import java.util.function.Supplier;

/**
 * The core components that exist when a feature is created. None of them has started yet. Immutable.
 *
 * @param controller provides the metadata image and accepts metadata commands
 * @param currentConfig supplies the broker config including dynamic changes, on any thread
 * @param coldReads the pool for reads of data that is no longer in memory
 */
public record FeatureContext(
        BrokerContext broker,
        ControllerVerticle controller,
        Supplier<BrokerConfig> currentConfig,
        HostedPartitions partitions,
        BlockingPool coldReads,
        ShardHosts shardHosts,
        Extensions extensions) {}
