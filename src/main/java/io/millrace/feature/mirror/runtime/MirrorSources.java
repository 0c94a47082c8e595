package io.millrace.feature.mirror.runtime;

import io.millrace.feature.mirror.controller.SourceLeaderEpoch;
import io.millrace.metadata.mirror.MirrorLink;
import java.util.function.Consumer;

/** Creates clients for source clusters. */
public interface MirrorSources {
    /**
     * Opens a source. It connects on the first request or fetch.
     *
     * @param terms notified of each newer leader epoch at the source; the local epoch must be bumped before that
     *     epoch's records are appended
     * @throws MirrorSourceException if the link's config is invalid
     */
    MirrorSource open(MirrorLink link, Consumer<SourceLeaderEpoch> terms);
}
