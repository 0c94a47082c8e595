package io.millrace.server.adoption;

import io.millrace.log.record.CorruptRecordException;
import io.millrace.metadata.imported.KafkaRecord;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The schema of one record type in Kafka's metadata log, as of Kafka 4.4. A record's value starts with three varints:
 * the frame version, the record type and the record version. The fields follow in order, then the tagged fields.
 * Immutable.
 *
 * @param latestVersion the highest version whose fields are known
 * @param tagged the tagged fields by tag
 */
record RecordKind(int number, String name, int latestVersion, List<Field> fields, Map<Integer, Field> tagged) {
    private static final int FRAME_VERSION = 1;

    /** Record types about Kafka's runtime state and node discovery, which are irrelevant once it has stopped. */
    private static final Set<Integer> IGNORED_TYPES = Set.of(0, 1, 7, 8, 17, 20, 21, 27, 28, 29);

    /** RegisterBrokerRecord and RegisterControllerRecord. */
    private static final Set<Integer> REGISTRATION_TYPES = Set.of(0, 27);

    /**
     * Type code, name and latest version, then each field with its type, {@code @version} if added later, and {@code
     * #tag} if tagged.
     */
    private static final Map<Integer, RecordKind> KNOWN = """
            2 TopicRecord 0 Name:text TopicId:uuid
            3 PartitionRecord 2 PartitionId:int32 TopicId:uuid Replicas:int32[] Isr:int32[] RemovingReplicas:int32[] \
            AddingReplicas:int32[] Leader:int32 LeaderEpoch:int32 PartitionEpoch:int32 Directories:uuid[]@1
            4 ConfigRecord 0 ResourceType:int8 ResourceName:text Name:text Value:text
            5 PartitionChangeRecord 2 PartitionId:int32 TopicId:uuid Leader:int32#1 Replicas:int32[]#2
            9 RemoveTopicRecord 0 TopicId:uuid
            10 DelegationTokenRecord 0 Owner:text Requester:text Renewers:text[] IssueTimestamp:int64 MaxTimestamp:int64 \
            ExpirationTimestamp:int64 TokenId:text
            11 UserScramCredentialRecord 0 Name:text Mechanism:int8 Salt:bytes StoredKey:bytes ServerKey:bytes Iterations:int32
            12 FeatureLevelRecord 0 Name:text FeatureLevel:int16
            14 ClientQuotaRecord 0 Entity:entity[] Key:text Value:float64 Remove:bool
            15 ProducerIdsRecord 0 BrokerId:int32 BrokerEpoch:int64 NextProducerId:int64
            18 AccessControlEntryRecord 0 Id:uuid ResourceType:int8 ResourceName:text PatternType:int8 Principal:text \
            Host:text Operation:int8 PermissionType:int8
            19 RemoveAccessControlEntryRecord 0 Id:uuid
            22 RemoveUserScramCredentialRecord 0 Name:text Mechanism:int8
            23 BeginTransactionRecord 0
            24 EndTransactionRecord 0
            25 AbortTransactionRecord 0
            26 RemoveDelegationTokenRecord 0 TokenId:text
            """.lines()
            .map(RecordKind::parse)
            .collect(Collectors.toUnmodifiableMap(RecordKind::number, Function.identity()));

    /** A field. {@code since} is the first record version that has it. */
    record Field(String name, FieldType type, int since) {}

    private static RecordKind parse(String line) {
        String[] words = line.split(" ", -1);
        List<Field> fields = new ArrayList<>();
        Map<Integer, Field> tagged = new HashMap<>();
        for (int index = 3; index < words.length; index++) {
            String[] parts = words[index].split("[:@#]", -1);
            Field field = new Field(
                    parts[0], FieldType.of(parts[1]), words[index].contains("@") ? Integer.parseInt(parts[2]) : 0);
            if (words[index].contains("#")) {
                tagged.put(Integer.parseInt(parts[2]), field);
            } else {
                fields.add(field);
            }
        }
        return new RecordKind(
                Integer.parseInt(words[0]),
                words[1],
                Integer.parseInt(words[2]),
                List.copyOf(fields),
                Map.copyOf(tagged));
    }

    /**
     * Decodes the record in {@code value}; empty if it is irrelevant once Kafka has stopped.
     *
     * @throws CorruptRecordException if it cannot be parsed; the message says why
     */
    static Optional<KafkaRecord> decode(ByteBuffer value) throws CorruptRecordException {
        try {
            int frame = FieldType.readUnsignedVarint(value);
            if (frame != FRAME_VERSION) {
                throw new CorruptRecordException("it has frame version " + frame + ", but only version 1 is supported");
            }
            int number = FieldType.readUnsignedVarint(value);
            int version = FieldType.readUnsignedVarint(value);
            RecordKind kind = KNOWN.get(number);
            if (kind != null) {
                return Optional.of(new KafkaRecord(kind.name, kind.read(value, version)));
            }
            if (IGNORED_TYPES.contains(number)) {
                return Optional.empty();
            }
            throw new CorruptRecordException("it has record type " + number + ", which does not exist in Kafka 4.4");
        } catch (BufferUnderflowException cut) {
            throw new CorruptRecordException("it is truncated in the middle of a field", cut);
        }
    }

    /** Returns the ID of the broker or controller that the record in {@code value} registers; empty for other records. */
    static OptionalInt registeredNode(ByteBuffer value) throws CorruptRecordException {
        try {
            boolean registers = FieldType.readUnsignedVarint(value) == FRAME_VERSION
                    && REGISTRATION_TYPES.contains(FieldType.readUnsignedVarint(value));
            if (!registers) {
                return OptionalInt.empty();
            }
            FieldType.readUnsignedVarint(value); // The ID is the first field in every version.
            return OptionalInt.of(value.getInt());
        } catch (BufferUnderflowException cut) {
            throw new CorruptRecordException("it is truncated in the middle of a field", cut);
        }
    }

    private Map<String, String> read(ByteBuffer value, int version) throws CorruptRecordException {
        if (version > latestVersion) {
            throw new CorruptRecordException("it is a %s of version %s, but Kafka 4.4 supports only versions up to %s"
                    .formatted(name, version, latestVersion));
        }
        Map<String, String> read = new HashMap<>();
        for (Field field : fields) {
            if (version >= field.since) {
                field.type.read(value, field.name, read);
            }
        }
        FieldType.readTaggedFields(value, tagged, read);
        if (value.hasRemaining()) {
            throw new CorruptRecordException("it is a %s with %s trailing bytes".formatted(name, value.remaining()));
        }
        return read;
    }
}
