package io.millrace.feature.tiering;

import io.millrace.feature.tiering.format.Manifest;
import io.millrace.feature.tiering.format.ObjectNames;
import io.millrace.feature.tiering.format.UnreadableObjectException;
import io.millrace.testkit.StoreServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What partitions have in a bucket, compared with the newest list of each. Looks anew each time it is asked. */
final class BucketContents {
    private final StoreServer server;

    BucketContents(StoreServer server) {
        this.server = server;
    }

    /** Objects that lists name and that are not there. */
    List<String> missing() throws IOException, UnreadableObjectException {
        Set<String> missing = named();
        server.keys().forEach(missing::remove);
        return List.copyOf(missing);
    }

    /** Objects that no list names. */
    List<String> unnamed() throws IOException, UnreadableObjectException {
        TreeSet<String> unnamed = new TreeSet<>(server.keys());
        unnamed.removeAll(named());
        unnamed.removeIf(key -> !key.contains("/t/"));
        return List.copyOf(unnamed);
    }

    private Set<String> named() throws IOException, UnreadableObjectException {
        Map<String, String> newest = new TreeMap<>();
        for (String key : server.keys()) {
            if (key.endsWith(".manifest")) {
                newest.put(key.substring(0, key.lastIndexOf('/') + 1), key); // Keys come in order.
            }
        }
        TreeSet<String> named = new TreeSet<>(newest.values());
        for (Map.Entry<String, String> list : newest.entrySet()) {
            byte[] bytes = Files.readAllBytes(server.object(list.getValue()));
            Manifest.of(bytes).segments().stream()
                    .map(segment -> list.getKey() + ObjectNames.segment(segment))
                    .forEach(named::add);
        }
        return named;
    }
}
