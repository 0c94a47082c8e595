package io.millrace.cluster;

import java.util.Arrays;
import java.util.Optional;

/**
 * Kinds of {@link MetadataChange} by their numbers, which only grow: a version that follows one follows all below it. In a cluster a
 * change is made only once all nodes follow its kind, see {@link ClusterState#level}. A new kind is a constant here, named by the
 * change's {@link MetadataChange#kind}, and bytes in the journal's codec.
 */
public enum ChangeKind {
    /** The highest of those that every version with the promise to be upgraded follows. */
    FIRST(19, "Topics and settings"),
    KAFKA_TAKEN_OVER(20, "What a Kafka has left"),
    USER(21, "Users"),
    SHARED_SECRET(22, "Users and logins"),
    ACCESS_RULE(23, "Access rules"),
    QUOTA(24, "Quotas"),
    CLIENT_METRICS(25, "Subscriptions to figures of clients"),
    ROLE(26, "Roles"),
    DELEGATION_TOKEN(27, "Delegation tokens"),
    LEVEL(28, "The level"),
    JOURNALS_ELECT(29, "Who orders changes"),
    MIRROR_LINK(30, "Links to other clusters"),
    MIRROR_LINK_END(31, "Links to other clusters"),
    MIRROR_TOPIC(32, "Mirrors of topics"),
    TIER(40, "What is in the object store"),
    /** No change: nodes that follow so far know the records of streams groups. */
    STREAMS_GROUPS(45, "Streams groups"),
    SHELVED_TOPIC(50, "Deleted topics that can come back"),
    /** No change: nodes that follow so far tell a leader whether they follow it. */
    TERM_CHECKS(55, "Checks of a leader's term"),
    /** A link together with its {@link MirrorOptions}. */
    MIRROR_LINK_OPTIONS(60, "The pause, throttle and ACL sync of a mirror link"),
    /** No change: nodes at this level restore from backup bundles. */
    BACKUP_BUNDLES(65, "Backups in bundles");

    /** How far this version follows. */
    public static final int HIGHEST = values()[values().length - 1].number;

    private final int number;
    private final String subject;

    ChangeKind(int number, String subject) {
        this.number = number;
        this.subject = subject;
    }

    /** The kind of a number; empty for one that only newer versions know, and for those that all follow. */
    public static Optional<ChangeKind> numbered(int number) {
        return Arrays.stream(values()).filter(kind -> kind.number == number).findFirst();
    }

    public int number() {
        return number;
    }

    /** What such changes are about, for the beginning of a sentence: they "cannot be changed". */
    public String subject() {
        return subject;
    }
}
