package io.millrace.server.bootstrap;

import io.millrace.common.config.BrokerConfig;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;

/** Configures the Vert.x threads of a broker. Stateless. */
public final class EventLoops {
    private static final int BLOCKING_THREADS = 4;

    /**
     * We read no files through Vert.x, and its file cache is a temporary directory that a killed process would leave
     * behind.
     */
    private static final FileSystemOptions NO_FILE_CACHE =
            new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false);

    private EventLoops() {}

    public static VertxOptions options(BrokerConfig config) {
        return new VertxOptions()
                .setEventLoopPoolSize(config.networkInstances())
                .setWorkerPoolSize(BLOCKING_THREADS)
                .setInternalBlockingPoolSize(BLOCKING_THREADS)
                .setFileSystemOptions(NO_FILE_CACHE);
    }
}
