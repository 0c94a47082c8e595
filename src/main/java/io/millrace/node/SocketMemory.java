package io.millrace.node;

/** Where the buffers of all sockets come from. Stateless. */
public final class SocketMemory {
    private static final String ALLOCATOR = "io.netty.allocator.type";

    private SocketMemory() {}

    /**
     * Gives sockets under TLS and those of HTTP the pool that Kafka's plain sockets use. With Netty's default, which asks the system for
     * each large buffer, producers over TLS cost a sixth more processor time. To be called before Netty makes its first buffer; a
     * system property that is set already stays.
     */
    public static void share() {
        setDefault(ALLOCATOR, "pooled");
        // Each thread caches freed buffers of every size up to 32 KB. With Netty's 256 of each, one thread can keep
        // over 40 MB.
        setDefault("io.netty.allocator.smallCacheSize", "16");
        setDefault("io.netty.allocator.normalCacheSize", "16");
    }

    private static void setDefault(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }
}
