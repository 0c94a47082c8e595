package io.millrace.coordinator.group.common;

import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Generates member IDs in Kafka's format: a prefix that identifies the client, a dash, and a random UUID. Owned by its
 * coordinator, because of its random source.
 */
public final class MemberIds {
    private static final long VERSION_4 = 0x4000L;
    private static final long VARIANT = 0x8000_0000_0000_0000L;

    private final RandomGenerator random;

    public MemberIds(RandomGenerator random) {
        this.random = random;
    }

    public String next(String owner) {
        long high = (random.nextLong() & ~0xF000L) | VERSION_4;
        long low = (random.nextLong() >>> 2) | VARIANT;
        return owner + "-" + new UUID(high, low);
    }
}
