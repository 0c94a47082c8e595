package io.millrace.metadata.mirror;

import io.millrace.security.access.AclEntry;
import java.util.HashSet;
import java.util.Set;

/**
 * The operational options of a mirror link. Immutable.
 *
 * @param paused whether mirroring of records, topics, configs, committed offsets and ACLs is paused
 * @param maxBytesPerSecond the cluster-wide throttle; {@link #UNTHROTTLED} for none
 * @param syncsAcls whether ACLs that are created or deleted at the source are created or deleted here
 * @param sourceAcls the source's ACLs at the last sync, used to detect those revoked since
 */
public record MirrorOptions(boolean paused, long maxBytesPerSecond, boolean syncsAcls, Set<AclEntry> sourceAcls) {
    public static final long UNTHROTTLED = 0;

    public static final MirrorOptions DEFAULT = new MirrorOptions(false, UNTHROTTLED, false, Set.of());

    public MirrorOptions {
        sourceAcls = Set.copyOf(sourceAcls);
    }

    public MirrorOptions withPaused(boolean now) {
        return new MirrorOptions(now, maxBytesPerSecond, syncsAcls, sourceAcls);
    }

    public MirrorOptions withThrottle(long bytesPerSecond) {
        return new MirrorOptions(paused, bytesPerSecond, syncsAcls, sourceAcls);
    }

    public MirrorOptions withAcls(Set<AclEntry> acls) {
        return new MirrorOptions(paused, maxBytesPerSecond, true, acls);
    }

    public MirrorOptions withoutAcls() {
        return new MirrorOptions(paused, maxBytesPerSecond, false, Set.of());
    }

    /**
     * Returns the options after the link is created a second time. Options that the second request does not set are
     * kept.
     */
    public MirrorOptions mergedWith(MirrorOptions requested) {
        Set<AclEntry> acls = new HashSet<>(sourceAcls);
        acls.addAll(requested.sourceAcls);
        return new MirrorOptions(
                paused,
                requested.maxBytesPerSecond == UNTHROTTLED ? maxBytesPerSecond : requested.maxBytesPerSecond,
                syncsAcls || requested.syncsAcls,
                acls);
    }
}
