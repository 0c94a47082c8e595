package io.millrace.cluster.register;

import com.hazelcast.cp.internal.MetadataRaftGroupManager;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the leader of the CP subsystem broadcast the CP member list. Hazelcast does so only every ten seconds, and
 * until then a rejoining broker can neither read the register nor become a CP member. Stateless.
 */
final class CpAnnouncement {
    private static final Logger LOG = LoggerFactory.getLogger(CpAnnouncement.class);
    private static final MethodHandle BROADCAST = broadcast();

    private CpAnnouncement() {}

    private static MethodHandle broadcast() {
        try {
            return MethodHandles.privateLookupIn(MetadataRaftGroupManager.class, MethodHandles.lookup())
                    .findVirtual(
                            MetadataRaftGroupManager.class,
                            "broadcastActiveCPMembers",
                            MethodType.methodType(void.class));
        } catch (ReflectiveOperationException otherVersion) {
            throw new ExceptionInInitializerError(otherVersion);
        }
    }

    /** Does nothing unless this broker leads the CP subsystem. */
    static void send(MetadataRaftGroupManager groups) {
        try {
            BROADCAST.invokeExact(groups);
        } catch (Throwable failed) {
            LOG.info("Failed to announce the CP members, will retry: {}", failed.toString());
        }
    }
}
