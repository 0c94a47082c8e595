package io.millrace.server;

/** Replaces those defaults of Netty that only a system property can change. Stateless. */
public final class NettyDefaults {
    private NettyDefaults() {}

    /** Must be called before any socket is opened. System properties that are already set are kept. */
    public static void apply() {
        // TLS and HTTP sockets use the same buffer pool as plaintext Kafka sockets. Netty's default allocates each
        // large buffer from the OS, which costs a sixth more CPU time for TLS producers.
        setDefault("io.netty.allocator.type", "pooled");
        // Each thread caches freed buffers of every size up to 32 KB. With Netty's 256 of each, one thread can keep
        // over 40 MB.
        setDefault("io.netty.allocator.smallCacheSize", "16");
        setDefault("io.netty.allocator.normalCacheSize", "16");
        // Netty also recycles the small objects that describe buffers and writes. Allocating them is cheaper.
        setDefault("io.netty.recycler.maxCapacityPerThread", "0");
        // If the system names no DNS server, ask the local machine, as the C library does. Netty would send the
        // names of brokers and buckets to Google's servers.
        setDefault("io.netty.resolver.dns.defaultNameServerFallback", "127.0.0.1");
    }

    private static void setDefault(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }
}
