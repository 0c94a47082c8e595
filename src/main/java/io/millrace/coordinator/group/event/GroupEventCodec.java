package io.millrace.coordinator.group.event;

import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.EventCodec;
import io.millrace.coordinator.Framing;
import io.millrace.coordinator.RecordReader;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Serializes group events in Kafka's {@code __consumer_offsets} record format. A key starts with an int16 record type
 * and a value with an int16 version. A null value is a tombstone. Stateless.
 */
public final class GroupEventCodec implements EventCodec<GroupEvent> {
    @Override
    public Framing framing(GroupEvent event) {
        return switch (event) {
            case GroupEvent.TransactionalOffsetCommitted pending ->
                new Framing.InTransaction(pending.producerId(), pending.producerEpoch());
            case GroupEvent.TransactionEnded ended ->
                new Framing.EndOfTransaction(
                        ended.producerId(), ended.producerEpoch(), ended.coordinatorEpoch(), ended.commit());
            default -> Framing.PLAIN;
        };
    }

    @Override
    public EncodedEvent encode(GroupEvent event) {
        return switch (event) {
            case GroupEvent.OffsetCommitted committed -> OffsetCommitCodec.encode(committed);
            case GroupEvent.TransactionalOffsetCommitted pending -> OffsetCommitCodec.encode(pending);
            case GroupEvent.OffsetForgotten forgotten -> OffsetCommitCodec.encode(forgotten);
            case GroupEvent.ClassicGroupStored stored -> ClassicGroupCodec.encode(stored);
            case ConsumerGroupEvent consumer -> ConsumerGroupCodec.encode(consumer);
            case ShareGroupEvent share -> ShareGroupCodec.encode(share);
            case StreamsGroupEvent streams -> StreamsGroupCodec.encode(streams);
            case GroupEvent.ClassicGroupForgotten forgotten -> ClassicGroupCodec.encode(forgotten);
            case GroupEvent.TransactionEnded _ ->
                throw new IllegalArgumentException("the end of a transaction is a marker, not a record");
        };
    }

    @Override
    public Optional<GroupEvent> decode(ByteBuffer key, @Nullable ByteBuffer value) {
        RecordReader keyReader = new RecordReader(key);
        int kind = keyReader.readShort();
        Optional<RecordReader> valueReader = Optional.ofNullable(value).map(RecordReader::new);
        return switch (kind) {
            case OffsetCommitCodec.OLD_KEY, OffsetCommitCodec.KEY ->
                Optional.of(OffsetCommitCodec.decode(keyReader, valueReader));
            case ClassicGroupCodec.KEY -> Optional.of(ClassicGroupCodec.decode(keyReader, valueReader));
            case ConsumerGroupCodec.GROUP,
                    ConsumerGroupCodec.MEMBER,
                    ConsumerGroupCodec.TARGET_EPOCH,
                    ConsumerGroupCodec.TARGET,
                    ConsumerGroupCodec.CURRENT_ASSIGNMENT ->
                Optional.of(ConsumerGroupCodec.decode(kind, keyReader, valueReader));
            case ShareGroupCodec.MEMBER,
                    ShareGroupCodec.GROUP,
                    ShareGroupCodec.TARGET_EPOCH,
                    ShareGroupCodec.TARGET,
                    ShareGroupCodec.CURRENT_ASSIGNMENT,
                    ShareGroupCodec.STATE_PARTITION_METADATA ->
                Optional.of(ShareGroupCodec.decode(kind, keyReader, valueReader));
            case StreamsGroupCodec.GROUP,
                    StreamsGroupCodec.MEMBER,
                    StreamsGroupCodec.TARGET_EPOCH,
                    StreamsGroupCodec.TARGET,
                    StreamsGroupCodec.CURRENT_ASSIGNMENT,
                    StreamsGroupCodec.TOPOLOGY -> Optional.of(StreamsGroupCodec.decode(kind, keyReader, valueReader));
            default -> Optional.empty();
        };
    }

    /**
     * Types 4, 16 and 18 hold metadata that Kafka resolved for its groups. It is resolved again here, so nothing is
     * lost.
     */
    @Override
    public Optional<String> describeSkipped(ByteBuffer key) {
        int kind = new RecordReader(key).readShort();
        return kind <= StreamsGroupCodec.TOPOLOGY ? Optional.empty() : Optional.of("record type " + kind);
    }

    /** Only offset commits can be transactional, as in Kafka. Other transactional records are ignored. */
    @Override
    public Optional<GroupEvent> decode(Framing.InTransaction transaction, ByteBuffer key, @Nullable ByteBuffer value) {
        return decode(key, value)
                .filter(GroupEvent.OffsetCommitted.class::isInstance)
                .map(GroupEvent.OffsetCommitted.class::cast)
                .map(committed -> new GroupEvent.TransactionalOffsetCommitted(
                        transaction.producerId(),
                        transaction.producerEpoch(),
                        committed.groupId(),
                        committed.partition(),
                        committed.committed()));
    }

    @Override
    public Optional<GroupEvent> decode(Framing.EndOfTransaction end) {
        return Optional.of(new GroupEvent.TransactionEnded(
                end.producerId(), end.producerEpoch(), end.coordinatorEpoch(), end.commit()));
    }
}
