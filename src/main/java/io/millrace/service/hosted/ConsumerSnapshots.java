package io.millrace.service.hosted;

import io.millrace.common.memory.HeapAccount;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Snapshots of all HTTP consumers in the cluster, replicated to every broker: member identity, config and subscription.
 * When a group's coordinator moves or fails, the new coordinator recreates the consumers from them, and they resume at
 * the committed offsets. A starting broker loads the snapshots from the others.
 *
 * <p>Owned by the hub's context. Bounded by count and by {@code heap.http.max.bytes}; the least recently written
 * snapshots are evicted first.
 */
final class ConsumerSnapshots {
    /** The number of chunks in which a starting broker loads the snapshots, which keeps each response small. */
    static final int CHUNKS = 8;

    /** The field with a snapshot's version. The higher version wins. */
    private static final String VERSION = "turn";

    private static final int MAX_SKIPPED_SNAPSHOTS = 64;
    private static final int CONSUMER_BYTES = 6 << 10;
    private static final int HEAP_PER_JSON_BYTE = 12;

    private final SnapshotExchange nodes;
    /** Distinguishes this broker's snapshots from those of others. */
    private final String writer;

    private final int maxSnapshots;
    private final HeapAccount heap;
    private final BiPredicate<String, String> isLive;
    private final Map<String, StoredSnapshot> snapshots = new LinkedHashMap<>();

    /** A snapshot and the heap charged for it and its consumer. */
    private record StoredSnapshot(JsonObject snapshot, long heapBytes) {}

    /**
     * @param isLive whether this broker hosts the consumer with a given group and name; its snapshot is never evicted
     */
    ConsumerSnapshots(
            SnapshotExchange nodes,
            String writer,
            int maxSnapshots,
            HeapAccount heap,
            BiPredicate<String, String> isLive) {
        this.writer = writer;
        this.nodes = nodes;
        this.maxSnapshots = maxSnapshots;
        this.heap = heap;
        this.isLive = isLive;
    }

    /** The estimated heap of a consumer whose settings and subscription take this many bytes as JSON. */
    static long heapBytes(int jsonBytes) {
        return CONSUMER_BYTES + (long) HEAP_PER_JSON_BYTE * jsonBytes;
    }

    /**
     * Evicts the oldest snapshots of consumers that do not run here until the bytes fit. Returns whether they do. The snapshots of running consumers move to the
     * end, so that the next call does not scan them again.
     */
    boolean makeSpace(long bytes) {
        int skipsLeft = Math.min(snapshots.size(), MAX_SKIPPED_SNAPSHOTS);
        while ((snapshots.size() > maxSnapshots || !heap.admits(bytes)) && !snapshots.isEmpty() && skipsLeft > 0) {
            String key = snapshots.keySet().iterator().next();
            StoredSnapshot oldest = Objects.requireNonNull(snapshots.remove(key));
            if (isLive.test(
                    oldest.snapshot().getString("group"), oldest.snapshot().getString("name"))) {
                snapshots.put(key, oldest);
                skipsLeft--;
            } else {
                heap.add(-oldest.heapBytes());
            }
        }
        return heap.admits(bytes);
    }

    /** Stores a snapshot that another broker has broadcast, and returns false for one of this broker. */
    boolean receive(JsonObject snapshot) {
        boolean foreign = !writer.equals(snapshot.getString("writer"));
        if (foreign) {
            take(snapshot);
        }
        return foreign;
    }

    List<JsonObject> part(int part) {
        List<JsonObject> found = new ArrayList<>();
        snapshots.forEach((key, kept) -> {
            if (Math.floorMod(key.hashCode(), CHUNKS) == part) {
                found.add(kept.snapshot());
            }
        });
        return found;
    }

    /** Queries every broker for the snapshot of a consumer that is unknown here. */
    Future<Optional<JsonObject>> search(String groupId, String name) {
        return nodes.search(groupId, name)
                .map(found -> found.stream().max(Comparator.comparingInt(ConsumerSnapshots::versionOf)));
    }

    /** Stores another broker's snapshot unless the local one is newer. */
    void storeIfNewer(JsonObject snapshot) {
        int known = find(snapshot.getString("group"), snapshot.getString("name"))
                .map(ConsumerSnapshots::versionOf)
                .orElse(-1);
        if (versionOf(snapshot) > known) {
            take(snapshot);
        }
    }

    private static int versionOf(JsonObject snapshot) {
        return snapshot.getInteger(VERSION, 0);
    }

    private static String key(String groupId, String name) {
        return new JsonArray().add(groupId).add(name).encode();
    }

    private void take(JsonObject snapshot) {
        String key = key(snapshot.getString("group"), snapshot.getString("name"));
        StoredSnapshot earlier = snapshots.remove(key); // Removed first, so that it is reinserted as the newest entry.
        if (earlier != null) {
            heap.add(-earlier.heapBytes());
        }
        if (snapshot.getBoolean("closed", false)) {
            return;
        }
        long bytes = heapBytes(snapshot.encode().length());
        if (makeSpace(bytes) || writer.equals(snapshot.getString("writer"))) {
            snapshots.put(key, new StoredSnapshot(snapshot, bytes));
            heap.add(bytes);
        }
    }

    void forget(String groupId, String name) {
        write(new JsonObject().put("group", groupId).put("name", name).put("closed", true));
    }

    void write(JsonObject snapshot) {
        int before = find(snapshot.getString("group"), snapshot.getString("name"))
                .map(ConsumerSnapshots::versionOf)
                .orElse(0);
        snapshot.put("writer", writer).put(VERSION, before + 1);
        take(snapshot);
        nodes.broadcast(snapshot);
    }

    Optional<JsonObject> find(String groupId, String name) {
        return Optional.ofNullable(snapshots.get(key(groupId, name))).map(StoredSnapshot::snapshot);
    }
}
