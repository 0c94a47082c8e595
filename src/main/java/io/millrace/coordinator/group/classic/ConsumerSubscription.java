package io.millrace.coordinator.group.classic;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Extracts the subscribed topics from the metadata of classic consumers.
 *
 * <p>Layout in all versions: version int16, count int32, then that many topics as an int16 length and UTF-8.
 * Version-specific fields follow.
 */
public final class ConsumerSubscription {
    /** The protocol type of consumer groups. Connect and other clients have their own types. */
    public static final String PROTOCOL_TYPE = "consumer";

    private ConsumerSubscription() {}

    /** Returns the topics of all members, or empty if they are not consumers or a subscription cannot be parsed. */
    static Optional<Set<String>> topicsOf(String protocolType, String protocolName, Collection<ClassicMember> members) {
        if (members.isEmpty()) {
            return Optional.of(Set.of());
        }
        if (!protocolType.equals(PROTOCOL_TYPE)) {
            return Optional.empty();
        }
        Set<String> topics = new HashSet<>();
        try {
            for (ClassicMember member : members) {
                read(member.subscription(protocolName).buffer(), topics);
            }
        } catch (BufferUnderflowException | IllegalArgumentException notASubscription) {
            return Optional.empty(); // Clients may send arbitrary bytes. The subscription is then simply unknown.
        }
        return Optional.of(topics);
    }

    private static void read(ByteBuffer metadata, Set<String> topics) {
        short version = metadata.getShort();
        int count = metadata.getInt();
        if (version < 0 || count < 0) {
            throw new IllegalArgumentException("invalid subscription: version " + version + ", " + count + " topics");
        }
        for (int topic = 0; topic < count; topic++) {
            byte[] name = new byte[Short.toUnsignedInt(metadata.getShort())];
            metadata.get(name);
            topics.add(new String(name, StandardCharsets.UTF_8));
        }
    }
}
