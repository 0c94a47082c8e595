package io.millrace.partition.housekeeping;

import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.millrace.partition.hosting.PartitionVerticles;
import io.vertx.core.Future;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resizes the pool of partition owners to the number that is configured for this broker. Thread-safe because {@code
 * PartitionVerticles} is.
 */
public final class PartitionOwnerScaler implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(PartitionOwnerScaler.class);

    private final PartitionVerticles verticles;
    private final ToIntFunction<ClusterImage> targetCount;

    /**
     * Creates the listener.
     *
     * @param targetCount returns the number of owners for a metadata image
     */
    public PartitionOwnerScaler(PartitionVerticles verticles, ToIntFunction<ClusterImage> targetCount) {
        this.verticles = verticles;
        this.targetCount = targetCount;
    }

    /** Does not wait for the partitions to move, so that a stalled disk cannot block metadata updates. */
    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        int count = targetCount.applyAsInt(delta.current());
        if (count != verticles.count()) {
            verticles
                    .resize(count)
                    .onFailure(failure ->
                            log.error("Failed to distribute partitions across {} instances", count, failure));
        }
        return Future.succeededFuture();
    }
}
