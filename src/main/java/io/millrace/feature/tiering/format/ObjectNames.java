package io.millrace.feature.tiering.format;

import io.millrace.common.PartitionId;
import io.millrace.metadata.RemoteLogRange;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The layout of a cluster's object keys. Keys are never reused, and objects other than heartbeats are never modified.
 * Immutable.
 *
 * <pre>
 *   PREFIX CLUSTER/t/TOPIC ID/PARTITION/EPOCH-FIRST OFFSET-RANDOM.seg    records and their footer
 *   PREFIX CLUSTER/t/TOPIC ID/PARTITION/EPOCH-SEQUENCE-RANDOM.manifest   the partition's segments; the newest sorts last
 *   PREFIX CLUSTER/d/NODE/SEQUENCE-RANDOM.bundle                         backed-up batches of many compacted logs
 *   PREFIX CLUSTER/i/NODE/SEQUENCE-RANDOM.index                          index of a broker's bundles; the newest sorts last
 *   PREFIX CLUSTER/b/TOPIC ID/PARTITION/EPOCH-FIRST OFFSET-RANDOM.piece  part of a compacted log, as version 0.1 wrote it
 *   PREFIX CLUSTER/b/TOPIC ID/PARTITION/EPOCH-SEQUENCE-RANDOM.list       manifest of those parts
 *   PREFIX CLUSTER/c/VERSION-RANDOM.metadata                             backup of the cluster metadata
 *   PREFIX CLUSTER/p/NODE/RANDOM                                         heartbeat of a process that uses the bucket
 *   PREFIX CLUSTER/o/NODE/SEQUENCE.claim                                 shows which data directory last used the bucket
 * </pre>
 */
public record ObjectNames(String prefix, String clusterId) {
    /** Returns the key prefix of a partition's segments and manifests. */
    public String folder(PartitionId partition) {
        return tiers() + partition.topicId() + "/" + partition.partition() + "/";
    }

    /** Returns the key prefix of the segments and manifests of all partitions. */
    public String tiers() {
        return prefix + clusterId + "/t/";
    }

    /** Returns the key prefix of a partition's log backup. */
    public String backups(PartitionId partition) {
        return backups() + partition.topicId() + "/" + partition.partition() + "/";
    }

    /** Returns the key prefix of the log backups of all partitions. */
    public String backups() {
        return prefix + clusterId + "/b/";
    }

    /** Key prefix of the backup bundles of a broker. */
    public String bundles(int nodeId) {
        return prefix + clusterId + "/d/" + nodeId + "/";
    }

    /** Key of a backup bundle. */
    public String bundle(int nodeId, BackupIndex.Bundle bundle) {
        return bundles(nodeId) + String.format(Locale.ROOT, "%019d-%s.bundle", bundle.sequence(), hex(bundle.random()));
    }

    /** Key prefix of the backup indexes of all brokers. */
    public String indexes() {
        return prefix + clusterId + "/i/";
    }

    /** Key prefix of the backup indexes of a broker. */
    public String indexes(int nodeId) {
        return indexes() + nodeId + "/";
    }

    /** Key of a backup index. */
    public String index(int nodeId, long sequence, long random) {
        return indexes(nodeId) + String.format(Locale.ROOT, "%019d-%s.index", sequence, hex(random));
    }

    /** The node ID and sequence number in the key of a bundle, an index or a claim. */
    public record NodeObject(int nodeId, long sequence) {
        private static final Pattern KEY = Pattern.compile(".*/(\\d{1,10})/(\\d{19})-[0-9a-f]{16}\\.(bundle|index)");
        private static final Pattern CLAIM = Pattern.compile(".*/(\\d{1,10})/(\\d{19})\\.claim");

        /** Parses a bundle or index key. Returns empty for any other key. */
        public static Optional<NodeObject> of(String key) {
            return parse(KEY.matcher(key));
        }

        public static Optional<NodeObject> ofClaim(String key) {
            return parse(CLAIM.matcher(key));
        }

        private static Optional<NodeObject> parse(Matcher parts) {
            return parts.matches()
                    ? Optional.of(new NodeObject(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2))))
                    : Optional.empty();
        }
    }

    /** Returns the key prefix of the cluster metadata backups. */
    public String metadata() {
        return prefix + clusterId + "/c/";
    }

    /** Returns the key prefix of the claims of all brokers. */
    public String claims() {
        return prefix + clusterId + "/o/";
    }

    public String claim(int nodeId, long sequence) {
        return claims() + String.format(Locale.ROOT, "%d/%019d.claim", nodeId, sequence);
    }

    /** Returns the key prefix of the process heartbeats of all brokers. */
    public String processes() {
        return prefix + clusterId + "/p/";
    }

    /** Returns the key prefix of the process heartbeats of one broker. */
    public String processes(int nodeId) {
        return processes() + nodeId + "/";
    }

    /** Returns the name, relative to the partition's prefix, of the manifest that a {@link RemoteLogRange} refers to. */
    public static String manifest(RemoteLogRange remoteRange) {
        return String.format(
                Locale.ROOT,
                "%010d-%019d-%s.manifest",
                remoteRange.leaderEpoch(),
                remoteRange.sequence(),
                hex(remoteRange.random()));
    }

    /** Builds the {@link RemoteLogRange} for a manifest name. The inverse of {@link #manifest}. */
    public static RemoteLogRange remoteRange(
            String manifest, long startOffset, long endOffset, int lastEpoch, long sizeBytes, int segments) {
        String[] parts = manifest.substring(0, manifest.indexOf('.')).split("-", -1);
        return new RemoteLogRange(
                Integer.parseInt(parts[0]),
                Long.parseLong(parts[1]),
                HexFormat.fromHexDigitsToLong(parts[2]),
                startOffset,
                endOffset,
                lastEpoch,
                sizeBytes,
                segments);
    }

    /** Returns the name of a segment, relative to the partition's prefix. */
    public static String segment(StoredSegment segment) {
        return String.format(
                Locale.ROOT, "%010d-%019d-%s.seg", segment.leaderEpoch(), segment.baseOffset(), hex(segment.random()));
    }

    /** Returns the name of the backup of a metadata version. The newest sorts last. */
    public static String metadata(long version, long random) {
        return String.format(Locale.ROOT, "%019d-%s.metadata", version, hex(random));
    }

    /** Returns the name of a log backup's manifest. The newest sorts last. */
    public static String backup(int term, long sequence, long random) {
        return String.format(Locale.ROOT, "%010d-%019d-%s.list", term, sequence, hex(random));
    }

    /** Returns the name of a part of a log backup. */
    public static String part(LogBackup.Part part) {
        return String.format(
                Locale.ROOT, "%010d-%019d-%s.piece", part.leaderEpoch(), part.baseOffset(), hex(part.random()));
    }

    private static String hex(long random) {
        return HexFormat.of().toHexDigits(random);
    }

    /** Returns the leader epoch in which an object was written, or -1 for a foreign name. */
    public static int leaderEpochOf(String name) {
        boolean ours = name.matches("\\d{10}-\\d{19}-[0-9a-f]{16}\\.(seg|manifest|piece|list)");
        return ours ? Integer.parseInt(name.substring(0, 10)) : -1;
    }
}
