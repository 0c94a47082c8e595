package io.millrace.coordinator.group.service;

import io.millrace.common.Clock;
import io.millrace.common.TopicPartition;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The recent results of ListOffsets on this broker. Until its first commit, a consumer's lookup is the only sign of whether it
 * started at the beginning of a partition or at its end. Thread-safe because the map is concurrent.
 */
public final class OffsetLookups {
    /** The result for a client that has made no lookup, or lookups of different kinds. */
    static final long UNKNOWN = -1;

    private static final int MAX_ENTRIES = 10_000;
    private static final long RETENTION_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final Clock clock;
    private final Map<Key, Lookup> lookups = new ConcurrentHashMap<>();

    /** A client and a partition. The client is hashed, because its ID can be 32 KB long. */
    record Key(TopicPartition partition, int clientHash) implements Comparable<Key> {
        /** Keeps a hash map fast if a client sends colliding keys. */
        @Override
        public int compareTo(Key other) {
            int byPartition = partition.compareTo(other.partition);
            return byPartition != 0 ? byPartition : Integer.compare(clientHash, other.clientHash);
        }

        static Key of(TopicPartition partition, String clientId, String clientHost) {
            return new Key(partition, Objects.hash(clientHost, clientId));
        }
    }

    private record Lookup(long timestamp, long offset, long atNanos) {
        Lookup followedBy(Lookup next) {
            boolean consistent = offset == next.offset || (offset != UNKNOWN && timestamp == next.timestamp);
            return consistent ? next : new Lookup(next.timestamp, UNKNOWN, next.atNanos);
        }
    }

    public OffsetLookups(Clock clock) {
        this.clock = clock;
    }

    /**
     * Records a lookup, unless the limit is reached.
     *
     * @param clientHost with a leading slash, as for group members
     * @param timestamp the requested timestamp, or the protocol's constant for the earliest or latest offset
     */
    public void add(TopicPartition partition, String clientId, String clientHost, long timestamp, long offset) {
        Key key = Key.of(partition, clientId, clientHost);
        if (offset >= 0 && (lookups.size() < MAX_ENTRIES || lookups.containsKey(key))) {
            lookups.merge(key, new Lookup(timestamp, offset, clock.nowNanos()), Lookup::followedBy);
        }
    }

    /** Forgets all lookups, which would otherwise apply to new topics of the same names. */
    public void clear() {
        lookups.clear();
    }

    /** Forgets the lookups of one client. */
    public void forget(String clientId, String clientHost) {
        lookups.keySet().removeIf(key -> key.equals(Key.of(key.partition(), clientId, clientHost)));
    }

    long offset(Key key) {
        Lookup lookup = lookups.get(key);
        return lookup == null ? UNKNOWN : lookup.offset();
    }

    void removeExpired() {
        long nowNanos = clock.nowNanos();
        lookups.values().removeIf(lookup -> nowNanos - lookup.atNanos() > RETENTION_NANOS);
    }
}
