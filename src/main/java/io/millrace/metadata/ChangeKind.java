package io.millrace.metadata;

import java.util.Arrays;
import java.util.Optional;

/**
 * The kinds of {@link MetadataChange}, ordered by feature level. Levels only grow, and a version that supports one
 * level supports all lower ones. A broker raises the level to {@link #LAST_AUTOMATIC} when it starts, so no code
 * checks for a kind up to that one. Higher kinds wait until an operator finalizes the upgrade; see {@link ClusterView#supports}.
 *
 * <p>To add a kind, add a constant here, return it from the change's {@link MetadataChange#kind}, and
 * extend the metadata log codec, {@code ClusterStateBuilder.apply} and {@link ClusterState#toChanges}. {@code MetadataChangeCoverageTest} fails if one of them is forgotten.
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
    /** Has no metadata change. Brokers at this level understand streams group records. */
    STREAMS_GROUPS(45, "Streams groups"),
    SOFT_DELETED_TOPIC(50, "Soft-deleted topics"),
    /** Has no metadata change. Brokers at this level confirm to a leader whether they follow it. */
    LEADER_EPOCH_CHECKS(55, "Leader epoch checks"),
    /** A mirror link together with its {@link MirrorOptions}. */
    MIRROR_LINK_OPTIONS(60, "The pause, throttle and ACL sync of a mirror link"),
    /** Has no metadata change. Brokers at this level can restore from backup bundles. */
    BACKUP_BUNDLES(65, "Backup bundles"),
    BALANCER_MOVE(70, "The balancer's moves"),
    /** Has no metadata change. Brokers at this level fetch missed entries and snapshot chunks from each other. */
    QUORUM_CATCH_UP(75, "Incremental catch-up of the metadata log"),
    /** Has no metadata change. Brokers at this level keep and deliver the pending records of schedule topics. */
    SCHEDULE_TOPICS(85, "Schedule topics"),
    VIEW(90, "Views"),
    /** Has no metadata change. Brokers at this level accept the topic config. */
    RECORD_VALIDATION(92, "record.validation.enable"),
    /** A topic or partition together with its {@link ElectionState}. */
    REPLICA_SAFETY(95, "Eligible leader replicas and automatic unclean elections"),
    /**
     * The registration of a broker that does not vote yet. Brokers at this level also distinguish an append that a
     * leader change rejected from one whose outcome is unknown.
     */
    QUORUM_OBSERVER(100, "Observers of the metadata quorum"),
    /** Has no metadata change. Brokers at this level enforce the topic config. */
    DELETION_PROTECTION(101, "deletion.protection.enable"),
    /** Has no metadata change. Brokers at this level obey the topic config and the header {@code deliver-partition}. */
    SCHEDULE_PARTITIONING(102, "schedule.partitioner"),
    SCHEMA_IDS(103, "The highest schema IDs"),
    /** Has no metadata change. Brokers at this level obey the group config. */
    SHARE_ORDERING(105, "share.ordering"),
    /** Has no metadata change. Brokers at this level obey the config, and can parse {@code except} and {@code ?} in masks. */
    VIEW_OPTIONS(110, "view.tombstones.enable, and masks with 'except' or '?',"),
    /** Has no metadata change. Brokers at this level obey the topic configs. */
    RETENTION_HOLDS(111, "Retention holds"),
    PURGED_TOPIC(112, "Purged topics"),
    /** A soft-deleted topic whose local logs the brokers keep. */
    KEPT_LOGS(113, "Restorable topics"),
    /** A delegation token together with its owner's groups. */
    TOKEN_GROUPS(114, "Delegation tokens with groups"),
    /** The registration of a demoted broker. Brokers at this level exchange health reports. */
    BROKER_DEMOTION(120, "Demotions of brokers"),
    /** Brokers at this level also enforce the scope of a token in a forwarded request. */
    API_TOKEN(121, "API tokens"),
    /** Has no metadata change. Brokers at this level serve the RPCs of idempotency keys, HTTP queues and group streams. */
    APPLICATION_API(122, "The application API"),
    /** Has no metadata change. Brokers at this level leave it to an operator to raise the level. */
    FINALIZED_UPGRADES(130, "Protection from versions that would misread the data"),
    /** Has no metadata change. At this level, a snapshot of a share partition lists only its first delays. */
    PAGED_SHARE_DELAYS(140, "More than 10,000 ranges of delayed records"),
    /** Has no metadata change. Brokers at this level can resume from an event ID that refers to {@code __stream_checkpoints}. */
    STREAM_CHECKPOINTS(150, "Short event IDs"),
    /** Coordinators at this level record the outcome of each transaction that a deletion has interrupted. */
    SKIPPED_MARKERS(160, "The outcomes of transactions in deleted topics"),
    /** A purged topic together with its name. */
    PURGED_NAME(161, "Purges of all topics with a name"),
    /** A mirror topic together with the configs that its source had at the last sync. */
    MIRROR_SOURCE_CONFIGS(162, "The source configs of mirror topics"),
    /** See {@link RestoreState}. */
    RESTORE_STATE(180, "A restore under another name"),
    /** Has no metadata change. Brokers at this level take part in the instant of a backup. */
    CLUSTER_BACKUPS(190, "Backups of a cluster");

    /** The highest feature level that this version supports. */
    public static final int HIGHEST = values()[values().length - 1].number;

    /** The highest level that brokers reach without an operator: that of {@link #ROLLBACK_VERSION}. */
    public static final int LAST_AUTOMATIC = MIRROR_SOURCE_CONFIGS.number;

    /** The release that can open the data until an upgrade is finalized. */
    public static final String ROLLBACK_VERSION = "1.0.0-rc1";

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
