package io.millrace.store;

import io.millrace.cluster.TierKey;
import io.millrace.cluster.TierMark;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keys of a cluster's objects. No key is used twice, and what it names never changes. Immutable.
 *
 * <pre>
 *   PREFIX CLUSTER/t/TOPIC ID/PARTITION/TERM-FIRST OFFSET-RANDOM.seg     records, and what belongs to them
 *   PREFIX CLUSTER/t/TOPIC ID/PARTITION/TERM-SEQUENCE-RANDOM.manifest    list of the partition's objects; the last name is the newest
 *   PREFIX CLUSTER/d/NODE/SEQUENCE-RANDOM.bundle                         batches of many compacted logs, for a restore
 *   PREFIX CLUSTER/i/NODE/SEQUENCE-RANDOM.index                          what the node's bundles hold; the last name is the newest
 *   PREFIX CLUSTER/b/TOPIC ID/PARTITION/TERM-FIRST OFFSET-RANDOM.piece   a part of one compacted log, until all nodes support bundles
 *   PREFIX CLUSTER/b/TOPIC ID/PARTITION/TERM-SEQUENCE-RANDOM.list        what the log consists of
 *   PREFIX CLUSTER/c/VERSION-RANDOM.metadata                             the cluster's metadata, for a restore
 *   PREFIX CLUSTER/p/NODE/RANDOM                                         a process that works here; the one thing that changes
 * </pre>
 */
public record ObjectNames(String prefix, String clusterId) {
    /** Beginning of the keys of everything that belongs to a partition. */
    public String folder(TierKey partition) {
        return tiers() + partition.topicId() + "/" + partition.partition() + "/";
    }

    /** The same for all partitions. */
    public String tiers() {
        return prefix + clusterId + "/t/";
    }

    /** Beginning of the keys of what a partition's log is restored from. */
    public String backups(TierKey partition) {
        return backups() + partition.topicId() + "/" + partition.partition() + "/";
    }

    /** The same for all partitions. */
    public String backups() {
        return prefix + clusterId + "/b/";
    }

    /** Key prefix of the backup bundles of a node. */
    public String bundles(int nodeId) {
        return prefix + clusterId + "/d/" + nodeId + "/";
    }

    /** Key of a backup bundle. */
    public String bundle(int nodeId, BackupIndex.Bundle bundle) {
        return bundles(nodeId) + "%019d-%s.bundle".formatted(bundle.sequence(), hex(bundle.random()));
    }

    /** Key prefix of the backup indexes of all nodes. */
    public String indexes() {
        return prefix + clusterId + "/i/";
    }

    /** Key prefix of the backup indexes of a node. */
    public String indexes(int nodeId) {
        return indexes() + nodeId + "/";
    }

    /** Key of a backup index. */
    public String index(int nodeId, long sequence, long random) {
        return indexes(nodeId) + "%019d-%s.index".formatted(sequence, hex(random));
    }

    /** The node and sequence number in the key of a bundle or an index. */
    public record NodeObject(int nodeId, long sequence) {
        private static final Pattern KEY = Pattern.compile(".*/(\\d{1,10})/(\\d{19})-[0-9a-f]{16}\\.(bundle|index)");

        /** Empty for any other key. */
        public static Optional<NodeObject> of(String key) {
            Matcher parts = KEY.matcher(key);
            return parts.matches()
                    ? Optional.of(new NodeObject(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2))))
                    : Optional.empty();
        }
    }

    /** Beginning of the keys of copies of the cluster's metadata. */
    public String metadata() {
        return prefix + clusterId + "/c/";
    }

    /** Beginning of the keys by which the processes of all nodes know of each other. */
    public String processes() {
        return prefix + clusterId + "/p/";
    }

    /** Beginning of the keys by which the processes of a node know of each other. */
    public String processes(int nodeId) {
        return processes() + nodeId + "/";
    }

    /** Name in the partition's folder of the list that a mark speaks of. */
    public static String manifest(TierMark mark) {
        return "%010d-%019d-%s.manifest".formatted(mark.term(), mark.sequence(), hex(mark.random()));
    }

    /** The mark that speaks of a list by its name; the opposite of {@link #manifest}. */
    public static TierMark mark(
            String manifest, long startOffset, long endOffset, int lastEpoch, long sizeBytes, int segments) {
        String[] parts = manifest.substring(0, manifest.indexOf('.')).split("-", -1);
        return new TierMark(
                Integer.parseInt(parts[0]),
                Long.parseLong(parts[1]),
                HexFormat.fromHexDigitsToLong(parts[2]),
                startOffset,
                endOffset,
                lastEpoch,
                sizeBytes,
                segments);
    }

    /** Name of a segment in the partition's folder. */
    public static String segment(StoredSegment segment) {
        return "%010d-%019d-%s.seg".formatted(segment.term(), segment.baseOffset(), hex(segment.random()));
    }

    /** Name of a copy of the metadata of a version; the last name is the newest. */
    public static String metadata(long version, long random) {
        return "%019d-%s.metadata".formatted(version, hex(random));
    }

    /** Name of a list of what a log consists of; the last name is the newest. */
    public static String backup(int term, long sequence, long random) {
        return "%010d-%019d-%s.list".formatted(term, sequence, hex(random));
    }

    /** Name of a part of a log. */
    public static String piece(LogBackup.Piece piece) {
        return "%010d-%019d-%s.piece".formatted(piece.term(), piece.baseOffset(), hex(piece.random()));
    }

    private static String hex(long random) {
        return HexFormat.of().toHexDigits(random);
    }

    /** The second number in a name of ours, which grows with the lists of a term. */
    public static long sequenceOf(String name) {
        return Long.parseLong(name.split("-", 3)[1]);
    }

    /** The term in which an object of a folder was written; -1 for names that are not ours. */
    public static int termOf(String name) {
        boolean ours = name.matches("\\d{10}-\\d{19}-[0-9a-f]{16}\\.(seg|manifest|piece|list)");
        return ours ? Integer.parseInt(name.substring(0, 10)) : -1;
    }
}
