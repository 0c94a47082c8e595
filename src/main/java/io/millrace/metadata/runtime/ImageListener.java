package io.millrace.metadata.runtime;

import io.millrace.metadata.ClusterImage;
import io.vertx.core.Future;

/** A component that applies metadata images, such as the one that hosts partitions. */
public interface ImageListener {
    /**
     * Called in order, once per published image.
     *
     * @return completes when this broker has applied {@code current}: partitions are open, leaders accept produce
     *     requests, configs are active and removed partitions are gone. The command that caused the image gets its
     *     response only then.
     */
    Future<Void> onImage(ClusterImage previous, ClusterImage current);
}
