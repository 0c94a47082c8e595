package io.millrace.metadata.runtime;

import io.millrace.metadata.delta.MetadataDelta;
import io.vertx.core.Future;

/** A component that applies metadata images, such as the one that hosts partitions. */
public interface ImageListener {
    /**
     * Called in order, once per published image, with what changed since the image before it. The work should be
     * proportional to the delta, not to the image.
     *
     * @return completes when this broker has applied the delta: partitions are open, leaders accept produce
     *     requests, configs are active and removed partitions are gone. The command that caused the image gets its
     *     response only then.
     */
    Future<Void> onImage(MetadataDelta delta);
}
