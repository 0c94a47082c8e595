package io.millrace.cluster;

import io.millrace.security.access.AccessRule;
import java.util.HashSet;
import java.util.Set;

/**
 * How a link is operated. Immutable.
 *
 * @param paused whether records, topics, configs, committed offsets and ACLs are left as they are for now
 * @param maxBytesPerSecond throttle for all nodes together; {@link #UNTHROTTLED} for none
 * @param syncsAcls whether ACLs that are created or deleted at the source are created or deleted here
 * @param sourceAcls the ACLs of the source at the last sync, to detect the ones that were revoked since
 */
public record MirrorOptions(boolean paused, long maxBytesPerSecond, boolean syncsAcls, Set<AccessRule> sourceAcls) {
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

    public MirrorOptions withAcls(Set<AccessRule> acls) {
        return new MirrorOptions(paused, maxBytesPerSecond, true, acls);
    }

    public MirrorOptions withoutAcls() {
        return new MirrorOptions(paused, maxBytesPerSecond, false, Set.of());
    }

    /** The options after a link is created a second time: what the second request does not set stays. */
    public MirrorOptions mergedWith(MirrorOptions requested) {
        Set<AccessRule> acls = new HashSet<>(sourceAcls);
        acls.addAll(requested.sourceAcls);
        return new MirrorOptions(
                paused,
                requested.maxBytesPerSecond == UNTHROTTLED ? maxBytesPerSecond : requested.maxBytesPerSecond,
                syncsAcls || requested.syncsAcls,
                acls);
    }
}
