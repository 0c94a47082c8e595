package io.millrace.feature.backup.source;

import java.util.List;
import java.util.Set;

/**
 * A backup in progress. Immutable.
 *
 * @param indexes for each file of the listing, its index in the part of the broker that has it
 */
public record RunningBackup(SnapshotListing listing, List<Integer> indexes, Set<Integer> brokers, boolean hasSecrets) {}
