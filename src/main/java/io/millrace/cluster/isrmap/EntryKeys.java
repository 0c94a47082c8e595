package io.millrace.cluster.isrmap;

/**
 * The keys of the map: {@code 3} for the heartbeat of broker 3, and {@code 3/0}, {@code 3/1} and so on for its shards. A
 * restarted broker uses the same keys, so restarts do not accumulate entries. Stateless.
 */
final class EntryKeys {
    private EntryKeys() {}

    static String heartbeat(int nodeId) {
        return Integer.toString(nodeId);
    }

    static String shard(int nodeId, int shard) {
        return nodeId + "/" + shard;
    }

    /** Returns the key of the heartbeat that an entry belongs to. */
    static String heartbeatOf(String key) {
        int slash = key.indexOf('/');
        return slash < 0 ? key : key.substring(0, slash);
    }
}
