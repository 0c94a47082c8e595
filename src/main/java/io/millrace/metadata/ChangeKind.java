package io.millrace.metadata;

import io.millrace.metadata.mirror.MirrorOptions;
import java.util.Arrays;
import java.util.Optional;

/**
 * The kinds of {@link MetadataChange}, ordered by feature level. Levels only grow, and a version that supports one
 * level supports all lower ones. A broker raises the level to {@link #LAST_AUTOMATIC} when it starts, so no code
 * checks for a kind up to that one. Higher kinds wait until an operator finalizes the upgrade; see {@link ClusterView#supports}.
 *
 * <p>To add a kind, add a constant here, return it from the change's {@link MetadataChange#kind}, and
 * add the cases that the compiler asks for. It does not check the decoder or {@link ClusterState#toChanges}; {@code MetadataChangeCoverageTest} does.
 */
public enum ChangeKind {
    /** The changes that {@code MetadataChangeCodec} numbers itself. */
    FIRST(19, "Topics and configs"),
    KAFKA_IMPORT(20, "Metadata imported from Kafka"),
    USER(21, "Users"),
    SHARED_SECRET(22, "Users and sessions"),
    ACL(23, "ACLs"),
    QUOTA(24, "Quotas"),
    CLIENT_METRICS(25, "Client metrics subscriptions"),
    ROLE(26, "Roles"),
    DELEGATION_TOKEN(27, "Delegation tokens"),
    LEVEL(28, "The feature level"),
    QUORUM_ELECTIONS(29, "The quorum election mode"),
    MIRROR_LINK(30, "Mirror links"),
    MIRROR_LINK_END(31, "Mirror links"),
    MIRROR_TOPIC(32, "Mirror topics"),
    TIER(40, "Tiered storage metadata"),
    SOFT_DELETED_TOPIC(50, "Soft-deleted topics"),
    /** A mirror link together with its {@link MirrorOptions}. */
    MIRROR_LINK_OPTIONS(60, "The pause, throttle and ACL sync of a mirror link"),
    BALANCER_MOVE(70, "The balancer's moves"),
    VIEW(90, "Views"),
    /** A topic or partition together with its {@link ElectionState}. */
    REPLICA_SAFETY(95, "Eligible leader replicas and automatic unclean elections"),
    /** The registration of a broker that does not vote yet. */
    QUORUM_OBSERVER(100, "Observers of the metadata quorum"),
    SCHEMA_IDS(103, "The highest schema IDs"),
    PURGED_TOPIC(112, "Purged topics"),
    /** A soft-deleted topic whose local logs the brokers keep. */
    KEPT_LOGS(113, "Restorable topics"),
    /** A delegation token together with its owner's groups. */
    TOKEN_GROUPS(114, "Delegation tokens with groups"),
    /** The registration of a demoted broker. */
    BROKER_DEMOTION(120, "Demotions of brokers"),
    API_TOKEN(121, "API tokens"),
    /** Only read: see {@link SkippedMarkers}. */
    SKIPPED_MARKERS(160, "The outcomes of transactions in deleted topics"),
    /** A purged topic together with its name. */
    PURGED_NAME(161, "Purges of all topics with a name"),
    /** A mirror topic together with the configs that its source had at the last sync. */
    MIRROR_SOURCE_CONFIGS(162, "The source configs of mirror topics"),
    /** See {@link RestoreState}. */
    RESTORE_STATE(180, "A restore under another name"),
    OLD_PASSWORD(250, "An old password that stays valid");

    /** The highest feature level that this version supports. */
    public static final int HIGHEST = values()[values().length - 1].number;

    /** The highest level that brokers reach without an operator: that of {@link #ROLLBACK_VERSION}. */
    public static final int LAST_AUTOMATIC = OLD_PASSWORD.number;

    /** The release that can open the data until an upgrade is finalized. */
    public static final String ROLLBACK_VERSION = "1.0.0";

    private final int number;
    private final String subject;

    ChangeKind(int number, String subject) {
        this.number = number;
        this.subject = subject;
    }

    /** Returns the kind with this number; empty if only newer versions know it, or if all versions support it. */
    public static Optional<ChangeKind> forNumber(int number) {
        return Arrays.stream(values()).filter(kind -> kind.number == number).findFirst();
    }

    public int number() {
        return number;
    }

    /** Returns whether an upgraded installation supports this kind only after {@code millrace cluster finalize}. */
    public boolean requiresFinalization() {
        return number > LAST_AUTOMATIC;
    }

    /** Returns what changes of this kind affect, as the subject of a sentence such as "... cannot be changed". */
    public String subject() {
        return subject;
    }
}
