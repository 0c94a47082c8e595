package io.millrace.feature.schedules.runtime;

import io.millrace.common.Clock;
import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.TopicConfig;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.common.config.topic.SchemaChecks;
import io.millrace.feature.schedules.timing.Instruction;
import io.millrace.feature.schedules.timing.InstructionParser;
import io.millrace.feature.schedules.timing.Repetition;
import io.millrace.feature.schedules.timing.ScheduleHeaders;
import io.millrace.log.record.CorruptRecordException;
import io.millrace.log.record.RecordBatch;
import io.millrace.log.record.RecordHeader;
import io.millrace.log.record.RecordReader;
import io.millrace.metadata.ClusterImage;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.topic.ScheduleTopics;
import io.millrace.partition.service.ProduceValidator;
import io.millrace.partition.service.ScheduleValidator;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rejects the records that could not be delivered as requested, while their producer can still be told. That includes
 * the target's schema validation, which runs again at delivery. Thread-safe.
 */
public final class RecordValidation implements ScheduleValidator {
    /** Bounds the work for a batch, because an invalid cron expression is not cached. */
    private static final int MAX_ERRORS = 10;

    private final ClusterView cluster;
    private final TopicConfigs configs;
    private final ProduceValidator schemas;
    private final Clock clock;

    /** What the records of one batch are checked against. */
    private record Rules(
            TopicRegistration topic,
            ScheduleSettings settings,
            Optional<String> targetError,
            int targetPartitions,
            boolean needsKey,
            long nowMs) {}

    public RecordValidation(ClusterView cluster, BrokerConfig startup, ProduceValidator schemas, Clock clock) {
        this.cluster = cluster;
        this.configs = new TopicConfigs(startup);
        this.schemas = schemas;
        this.clock = clock;
    }

    @Override
    public Future<Optional<OperationError>> validate(String name, ByteBuffer records) {
        ClusterImage image = cluster.image();
        TopicRegistration topic = image.topicsByName().get(name);
        if (topic == null || !ScheduleSettings.isEnabled(topic.overrides())) {
            return rejection(
                    Reason.UNKNOWN_TOPIC_OR_PARTITION,
                    "This broker has no metadata for schedule topic " + name + ". Retry the request.");
        }
        RecordBatch batch = new RecordBatch().wrap(records, records.position());
        if (records.remaining() < RecordBatch.HEADER_BYTES
                || batch.sizeBytes() != records.remaining()
                || !batch.crcIsValid()) {
            return rejection(
                    Reason.CORRUPT_MESSAGE, "A record batch for " + name + " does not match its size or checksum.");
        }
        ScheduleSettings settings = configs.of(image, topic).schedule();
        Optional<TopicConfig> target = image.topic(settings.target()).map(found -> configs.of(image, found));
        Rules rules = new Rules(
                topic,
                settings,
                ScheduleTopics.targetError(image, settings.target()),
                image.topic(settings.target())
                        .map(found -> found.partitions().size())
                        .orElse(0),
                target.filter(TopicConfig::cleanupCompact).isPresent(),
                clock.nowMs());
        try {
            List<OperationError.RecordError> errors = errors(batch, rules);
            if (!errors.isEmpty()) {
                return Future.succeededFuture(Optional.of(
                        new OperationError(Reason.INVALID_RECORD, errors.get(0).message(), errors)));
            }
        } catch (CorruptRecordException corrupt) {
            return rejection(
                    Reason.INVALID_RECORD, "A record batch for " + name + " cannot be read: " + corrupt.getMessage());
        }
        return target.map(TopicConfig::schemaChecks)
                .filter(SchemaChecks::isEnabled)
                .map(checks -> schemas.validate(settings.target(), records, checks))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    private static Future<Optional<OperationError>> rejection(Reason reason, String message) {
        return Future.succeededFuture(Optional.of(new OperationError(reason, message)));
    }

    private static List<OperationError.RecordError> errors(RecordBatch batch, Rules rules)
            throws CorruptRecordException {
        List<OperationError.RecordError> errors = new ArrayList<>();
        InstructionParser parser = new InstructionParser();
        try (RecordReader record = RecordReader.open(batch)) {
            for (int index = 0; errors.size() < MAX_ERRORS && record.next(); index++) {
                if (record.offset() != batch.baseOffset() + index) {
                    throw new CorruptRecordException("record " + index + " does not have offset delta " + index);
                }
                Optional<String> error = error(record, parser, rules);
                if (error.isPresent()) {
                    errors.add(new OperationError.RecordError(
                            index,
                            "Record " + index + " of the batch for "
                                    + rules.topic().name() + " cannot be scheduled. " + error.get()));
                }
            }
        }
        return errors;
    }

    private static Optional<String> error(RecordReader record, InstructionParser parser, Rules rules)
            throws CorruptRecordException {
        if (record.headerCount() > RecordReader.MAX_DECODED_HEADERS) {
            return Optional.of("It has " + record.headerCount() + " headers, and this broker's heap allows "
                    + RecordReader.MAX_DECODED_HEADERS + ". Move them into the value.");
        }
        List<RecordHeader> headers = parser.headersOf(record);
        Outcome<Instruction> parsed = parser.parse(record, headers, rules.nowMs());
        if (parsed instanceof Outcome.Refused<Instruction> invalid) {
            return Optional.of(invalid.error().message());
        }
        Optional<String> unknown = ScheduleHeaders.unknownHeaderError(headers);
        if (unknown.isPresent()) {
            return unknown;
        }
        Instruction instruction = parsed.orElseThrow();
        boolean hasId = instruction instanceof Instruction.CancelId
                || (instruction instanceof Instruction.Deliver named
                        && named.id().isPresent());
        if (hasId && record.key() == null && rules.topic().partitions().size() > 1) {
            return Optional.of(
                    "A schedule-id applies within one partition, and the topic has several. Give all records with this ID the same key.");
        }
        if (!(instruction instanceof Instruction.Deliver deliver)) {
            return Optional.empty();
        }
        if (rules.needsKey() && record.key() == null) {
            return Optional.of(
                    "The target topic " + rules.settings().target() + " is compacted, so the record needs a key.");
        }
        return deliver.repetition()
                .flatMap(Repetition::unsupported)
                .or(rules::targetError)
                .or(() -> delayError(deliver, rules))
                .or(() -> partitionError(headers, rules));
    }

    private static Optional<String> partitionError(List<RecordHeader> headers, Rules rules) {
        return ScheduleHeaders.partition(headers)
                .fold(
                        named -> named.orElse(0) < rules.targetPartitions()
                                ? Optional.empty()
                                : Optional.of(
                                        "Partition %s of the target topic %s does not exist. The partition count is %s."
                                                .formatted(
                                                        named.orElse(0),
                                                        rules.settings().target(),
                                                        rules.targetPartitions())),
                        invalid -> Optional.of(invalid.message()));
    }

    private static Optional<String> delayError(Instruction.Deliver deliver, Rules rules) {
        long limitMs = rules.settings().maxDelayMs();
        if (deliver.dueMs() - rules.nowMs() > limitMs) {
            return Optional.of("It would be due at " + Instant.ofEpochMilli(deliver.dueMs()) + ", which is later than "
                    + limit(limitMs));
        }
        return deliver.repetition()
                .filter(repetition -> repetition instanceof Repetition.Every every && every.intervalMs() > limitMs)
                .map(repetition -> "Its deliver-every interval is longer than " + limit(limitMs));
    }

    private static String limit(long limitMs) {
        return ScheduleSettings.MAX_DELAY_KEY + "=" + limitMs
                + " allows. Numbers are in milliseconds: check the unit, or raise the limit.";
    }
}
