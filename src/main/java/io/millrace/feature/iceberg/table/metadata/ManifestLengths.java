package io.millrace.feature.iceberg.table.metadata;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * Caches manifest lengths. Manifest lists must include them, and computing one requires serializing the manifest.
 * Thread-safe because the map is concurrent.
 */
public final class ManifestLengths {
    private static final int CACHE_SIZE = 20_000;

    private final Map<String, Integer> lengths = new ConcurrentHashMap<>();

    long of(String manifest, IntSupplier measured) {
        if (lengths.size() >= CACHE_SIZE) {
            lengths.clear();
        }
        return lengths.computeIfAbsent(manifest, unknown -> measured.getAsInt());
    }
}
