package io.millrace.feature.queues.dlq;

import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.feature.queues.dlq.DeadLetterHeaders.Parsed;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Parses the {@link DeadLetterHeaders} of consecutive records. A value that repeats is decoded once and shared, which makes thousands of
 * records smaller and faster to compare. Confined to one thread at a time.
 */
public final class DeadLetterHeaderParser {
    private static final int MAX_DIGITS = 18;

    private final Function<TopicId, Optional<String>> topicNames;
    private final Map<String, Field<?>> fields = new HashMap<>();
    private final Field<String> topic = field(DeadLetterHeaders.TOPIC, DeadLetterHeaderParser::text);
    private final Field<Optional<TopicId>> topicId =
            field(DeadLetterHeaders.TOPIC_ID, value -> TopicId.parse(text(value)));
    private final Field<Long> partition = field(DeadLetterHeaders.PARTITION, value -> number(value, -1));
    private final Field<Long> offset = field(DeadLetterHeaders.OFFSET, value -> number(value, -1));
    private final Field<String> group = field(DeadLetterHeaders.GROUP, DeadLetterHeaderParser::text);
    private final Field<Long> deliveries = field(DeadLetterHeaders.DELIVERIES, value -> number(value, 0));
    private final Field<String> message = field(DeadLetterHeaders.MESSAGE, DeadLetterHeaderParser::text);
    private final Field<String> reason = field(DeadLetterHeaders.REASON, DeadLetterHeaderParser::text);
    private final Field<String> error = field(DeadLetterHeaders.ERROR, DeadLetterHeaderParser::text);
    private final Field<String> member = field(DeadLetterHeaders.MEMBER, DeadLetterHeaderParser::text);
    private final Field<Long> timestampMs = field(DeadLetterHeaders.TIMESTAMP, value -> number(value, -1));
    private final Field<Long> redrives = field(DeadLetterHeaders.REDRIVES, value -> number(value, 0));
    private TopicPartition lastSource = new TopicPartition("", 0);

    /** @param topicNames gives the present name of a source topic, which may have been restored under another one */
    public DeadLetterHeaderParser(Function<TopicId, Optional<String>> topicNames) {
        this.topicNames = topicNames;
    }

    /** One header, and what it decoded to in the previous record. */
    private static final class Field<T> {
        private static final ByteBuffer ABSENT = ByteBuffer.allocate(0);

        private final Function<ByteBuffer, T> decoder;
        private ByteBuffer next = ABSENT;
        private ByteBuffer previous = ABSENT;
        private T decoded;

        Field(Function<ByteBuffer, T> decoder) {
            this.decoder = decoder;
            this.decoded = decoder.apply(ABSENT);
        }

        void set(@Nullable ByteBuffer value) {
            next = value == null ? ABSENT : value;
        }

        /** Returns the value that was set since the last call. */
        T take() {
            if (!next.equals(previous)) {
                decoded = decoder.apply(next);
                previous = next;
            }
            next = ABSENT;
            return decoded;
        }
    }

    private <T> Field<T> field(String name, Function<ByteBuffer, T> decoder) {
        Field<T> field = new Field<>(decoder);
        fields.put(name, field);
        return field;
    }

    /** Like {@link DeadLetterHeaders#read}. The values must stay valid for as long as the parser is used. */
    public Optional<Parsed> parse(List<RecordHeader> headers) {
        int begin = DeadLetterHeaders.lastStart(headers);
        if (begin < 0) {
            return Optional.empty();
        }
        for (int index = begin; index < headers.size(); index++) {
            Field<?> field = fields.get(headers.get(index).key());
            if (field != null) {
                field.set(headers.get(index).value());
            }
        }
        Optional<TopicId> sourceId = topicId.take();
        long sourcePartition = partition.take();
        Parsed parsed = new Parsed(
                begin == 0 ? List.of() : List.copyOf(headers.subList(0, begin)),
                source(sourceId.flatMap(topicNames).orElse(topic.take()), (int) sourcePartition),
                sourceId,
                offset.take(),
                group.take(),
                deliveries.take().intValue(),
                message.take(),
                reason.take(),
                error.take(),
                member.take(),
                timestampMs.take(),
                redrives.take().intValue());
        return sourcePartition < 0 || parsed.offset() < 0 ? Optional.empty() : Optional.of(parsed);
    }

    private TopicPartition source(String name, int number) {
        if (number != lastSource.partition() || !name.equals(lastSource.topic())) {
            lastSource = new TopicPartition(name, number);
        }
        return lastSource;
    }

    private static String text(ByteBuffer value) {
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static long number(ByteBuffer digits, long otherwise) {
        if (!digits.hasRemaining() || digits.remaining() > MAX_DIGITS) {
            return otherwise;
        }
        long number = 0;
        for (int at = digits.position(); at < digits.limit(); at++) {
            int digit = digits.get(at) - '0';
            if (digit < 0 || digit > 9) {
                return otherwise;
            }
            number = 10 * number + digit;
        }
        return number;
    }
}
