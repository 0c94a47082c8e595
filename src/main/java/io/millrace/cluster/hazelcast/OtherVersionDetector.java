package io.millrace.cluster.hazelcast;

import com.hazelcast.core.ManagedContext;
import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.internal.cluster.impl.JoinMessage;
import com.hazelcast.version.MemberVersion;
import io.millrace.common.Clock;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects brokers with an earlier minor release of Hazelcast, which cannot join this one. Their oldest member looks for
 * other clusters every few seconds, and its join messages state its release. Safety does not depend on this class: only
 * the side that has a majority of the voters can commit metadata. Thread-safe.
 */
final class OtherVersionDetector implements ManagedContext {
    private static final Logger LOG = LoggerFactory.getLogger(OtherVersionDetector.class);

    /** Several times the interval at which a member looks for other clusters. */
    static final long EXPIRY_MS = 20_000;

    private final MemberVersion own =
            MemberVersion.of(BuildInfoProvider.getBuildInfo().getVersion());
    private final AtomicReference<@Nullable Contact> lastContact = new AtomicReference<>();
    private final Clock clock;

    private record Contact(String description, long atMs) {}

    OtherVersionDetector(Clock clock) {
        this.clock = clock;
    }

    /** Called by Hazelcast for each object that it deserializes. */
    @Override
    public Object initialize(Object received) {
        if (received instanceof JoinMessage message
                && message.getMemberVersion().asVersion().isLessThan(own.asVersion())) {
            onContact(
                    message.getAddress().getHost() + ":" + message.getAddress().getPort());
        }
        return received;
    }

    private void onContact(String address) {
        String description = ("the broker at %s runs Millrace 0.1, which cannot form a cluster with this version. Only"
                        + " a majority of brokers on the same version can serve. Stop all 0.1 brokers and start them"
                        + " with this version")
                .formatted(address);
        if (!isRecent(lastContact.getAndSet(new Contact(description, clock.monotonicMs())))) {
            LOG.error("Mixed versions: {}", description);
        }
    }

    /** Returns what is wrong and what to do, as a sentence fragment; empty if no such broker was seen recently. */
    String describe() {
        Contact contact = lastContact.get();
        return contact != null && isRecent(contact) ? contact.description() : "";
    }

    /** Returns the reason for waiting, or the mixed versions if they explain it; empty if this broker is not waiting. */
    String waitReason(String reason) {
        String mixed = describe();
        return reason.isEmpty() || mixed.isEmpty() ? reason : mixed;
    }

    private boolean isRecent(@Nullable Contact contact) {
        return contact != null && clock.monotonicMs() - contact.atMs() < EXPIRY_MS;
    }
}
