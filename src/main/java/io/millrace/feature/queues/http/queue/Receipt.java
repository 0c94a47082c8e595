package io.millrace.feature.queues.http.queue;

import io.millrace.common.PartitionId;
import io.millrace.common.TopicId;
import io.millrace.feature.queues.coordinator.LockOwners;
import io.millrace.http.ApiRequest;
import io.millrace.security.access.Caller;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/** Identifies one delivery of a record. It is not a secret: using it requires the same permissions as receiving. Immutable. */
record Receipt(Owner owner, PartitionId partition, long offset) {
    private static final int FIELD_BYTES = 2 * Integer.BYTES + 4 * Long.BYTES;
    private static final int BYTES = FIELD_BYTES + Integer.BYTES;
    private static final int TEXT_CHARS = (4 * BYTES + 2) / 3;

    /** The receive request that holds the lock. */
    record Owner(int clientHash, long requestId) {
        static Owner of(ApiRequest receive) {
            return new Owner(
                    clientName(receive).hashCode(),
                    UUID.fromString(receive.header(ApiRequest.REQUEST_ID_HEADER))
                            .getLeastSignificantBits());
        }

        static String clientName(ApiRequest request) {
            Caller caller = request.permissions().caller();
            return caller.principal() + "@" + caller.host();
        }

        String id() {
            return LockOwners.ofRequest(clientHash, requestId);
        }
    }

    String encode(QueueId queue) {
        byte[] array = new byte[BYTES];
        ByteBuffer bytes = ByteBuffer.wrap(array)
                .putInt(owner.clientHash())
                .putLong(owner.requestId())
                .putLong(partition.topicId().mostSignificantBits())
                .putLong(partition.topicId().leastSignificantBits())
                .putInt(partition.partition())
                .putLong(offset);
        bytes.putInt(checksum(bytes, queue));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(array);
    }

    /** Returns empty if the text is damaged, or is the receipt of another group or topic name. */
    static Optional<Receipt> decode(String text, QueueId queue) {
        ByteBuffer bytes;
        try {
            bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
        if (text.length() != TEXT_CHARS || bytes.remaining() != BYTES) {
            return Optional.empty();
        }
        Receipt receipt = new Receipt(
                new Owner(bytes.getInt(), bytes.getLong()),
                new PartitionId(new TopicId(bytes.getLong(), bytes.getLong()), bytes.getInt()),
                bytes.getLong());
        return receipt.encode(queue).equals(text) ? Optional.of(receipt) : Optional.empty();
    }

    private static int checksum(ByteBuffer fields, QueueId queue) {
        CRC32C crc = new CRC32C();
        crc.update(fields.slice(0, FIELD_BYTES));
        crc.update((queue.topic() + "/" + queue.groupId()).getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }
}
