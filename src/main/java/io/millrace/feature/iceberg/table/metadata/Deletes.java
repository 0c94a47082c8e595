package io.millrace.feature.iceberg.table.metadata;

import io.millrace.feature.iceberg.table.DataFile;
import java.util.Map;
import java.util.Set;

/**
 * The position deletes of a commit to a table with one row per key. Immutable.
 *
 * @param baseSequence sequence of the snapshot that they were computed from, 0 for none; the commit is valid only directly after it
 * @param files the new delete files, by the name of the one data file that each applies to
 * @param replaced names of delete files whose positions the new ones include
 */
public record Deletes(long baseSequence, Map<String, DataFile> files, Set<String> replaced) {
    public Deletes {
        files = Map.copyOf(files);
        replaced = Set.copyOf(replaced);
    }
}
