package io.millrace.cluster.hazelcast;

import com.hazelcast.core.ManagedContext;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ConfigCheck;
import com.hazelcast.internal.cluster.impl.JoinMessage;
import com.hazelcast.internal.cluster.impl.JoinRequest;
import com.hazelcast.internal.nio.BufferObjectDataOutput;
import com.hazelcast.internal.serialization.InternalSerializationService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets brokers join each other even if their seed lists differ in length. Hazelcast requires equal cluster names, and
 * the name ends with the CP member count derived from the seed list. That suffix is irrelevant once the quorum uses
 * leader election, or if no member has a register yet.
 *
 * <p>A broker keeps its own name whichever cluster it joins, so that older versions, which compare the full name, still
 * find their peers. Instead, this class intercepts each join message before Hazelcast handles it and replaces an
 * equivalent name with the local one. To be removed with {@code cluster.register}.
 *
 * <p>Thread-safe: each field is set once, and the member is set before any message can arrive.
 */
final class ClusterNameInterceptor implements ManagedContext {
    private volatile @Nullable Node node;
    private volatile boolean usesElections;

    /** @param usesElections whether this broker's metadata log has already switched to leader election */
    ClusterNameInterceptor(boolean usesElections) {
        this.usesElections = usesElections;
    }

    /** Starts intercepting join messages for this member. */
    void attach(Node member) {
        node = member;
    }

    /** Called when this broker's metadata log switches to leader election, whatever its members required before. */
    void onElections() {
        usesElections = true;
    }

    /** Called by Hazelcast for each object that it deserializes. */
    @Override
    public Object initialize(Object received) {
        Node member = node;
        if (member != null && received instanceof JoinMessage message) {
            ConfigCheck own = member.createConfigCheck();
            ConfigCheck other = message.getConfigCheck();
            if (!own.hasSameClusterName(other)
                    && isSameCluster(own.getClusterName(), other.getClusterName())
                    && (usesElections || !(hasRegister(member) || requestsRegister(message)))) {
                copy(own, other, member.getSerializationService());
            }
        }
        return received;
    }

    /** Returns whether the names are equal apart from the CP member count suffix. */
    static boolean isSameCluster(String name, String otherName) {
        return HazelcastTuning.withoutCpMemberCount(name).equals(HazelcastTuning.withoutCpMemberCount(otherName));
    }

    private static boolean hasRegister(Node member) {
        return member.getClusterService().getMembers().stream()
                .anyMatch(one -> HazelcastMembership.hasRegister(one.getAttributes()));
    }

    /**
     * Only a join request shows whether the sender uses a register. Earlier discovery messages and split-brain probes
     * are non-binding.
     */
    private static boolean requestsRegister(JoinMessage message) {
        return message instanceof JoinRequest request && HazelcastMembership.hasRegister(attributes(request));
    }

    private static Map<String, String> attributes(JoinRequest request) {
        return request.getAttributes() == null ? Map.of() : request.getAttributes();
    }

    /** The other fields that Hazelcast compares are equal on all brokers, or irrelevant here. */
    private static void copy(ConfigCheck from, ConfigCheck to, InternalSerializationService bytes) {
        try (BufferObjectDataOutput out = bytes.createObjectDataOutput()) {
            from.writeData(out);
            to.readData(bytes.createObjectDataInput(out.toByteArray()));
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
    }
}
