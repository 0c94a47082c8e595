package io.millrace.server;

/** Configures the buffer allocator for all sockets. Stateless. */
public final class SocketMemory {
    private static final String ALLOCATOR = "io.netty.allocator.type";

    private SocketMemory() {}

    /**
     * Makes TLS and HTTP sockets use the same buffer pool as plaintext Kafka sockets. Netty's default allocates each
     * large buffer from the OS, which costs a sixth more CPU time for TLS producers. Must be called before Netty
     * allocates its first buffer. System properties that are already set are kept.
     */
    public static void useSharedPool() {
        setDefault(ALLOCATOR, "pooled");
        // Each thread caches freed buffers of every size up to 32 KB. With Netty's 256 of each, one thread can keep
        // over 40 MB.
        setDefault("io.netty.allocator.smallCacheSize", "16");
        setDefault("io.netty.allocator.normalCacheSize", "16");
        // Netty also recycles the small objects that describe buffers and writes. Allocating them is cheaper.
        setDefault("io.netty.recycler.maxCapacityPerThread", "0");
    }

    private static void setDefault(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }
}
