package io.millrace.kafka.api.audit;

import static io.millrace.kafka.api.audit.TopicAuditExtractors.firstError;
import static io.millrace.security.access.Operation.READ;
import static io.millrace.security.access.Operation.WRITE;
import static io.millrace.security.access.ResourceKind.TOPIC;
import static io.millrace.security.access.ResourceKind.TRANSACTIONAL_ID;
import static io.millrace.security.audit.AuditKind.CONSUME;
import static io.millrace.security.audit.AuditKind.PRODUCE;

import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditedApi;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Extracts audit events for produced and fetched records, by topic. For transactions, only denials are recorded.
 * Immutable.
 */
record DataAuditExtractors(ClusterView cluster) {
    private static final AuditedApi WRITE_RECORDS =
            new AuditedApi(PRODUCE, Activity.UPDATED, ApiKeys.PRODUCE.name, WRITE, TOPIC);
    private static final AuditedApi READ_RECORDS =
            new AuditedApi(CONSUME, Activity.READ, ApiKeys.FETCH.name, READ, TOPIC);

    void addTo(RequestAudit audit) {
        audit.add(ApiKeys.PRODUCE, PRODUCE, this::produce);
        audit.add(ApiKeys.FETCH, CONSUME, this::fetch);
        addTransaction(
                audit,
                ApiKeys.INIT_PRODUCER_ID,
                InitProducerIdRequestData::transactionalId,
                InitProducerIdResponseData::errorCode);
        addTransaction(
                audit,
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                AddPartitionsToTxnRequestData::v3AndBelowTransactionalId,
                AddPartitionsToTxnResponseData::errorCode);
        addTransaction(
                audit,
                ApiKeys.ADD_OFFSETS_TO_TXN,
                AddOffsetsToTxnRequestData::transactionalId,
                AddOffsetsToTxnResponseData::errorCode);
        addTransaction(audit, ApiKeys.END_TXN, EndTxnRequestData::transactionalId, EndTxnResponseData::errorCode);
    }

    private static <Q extends ApiMessage, R extends ApiMessage> void addTransaction(
            RequestAudit audit, ApiKeys key, Function<Q, @Nullable String> id, ToIntFunction<R> errorCode) {
        AuditedApi api = new AuditedApi(PRODUCE, Activity.UPDATED, key.name, WRITE, TRANSACTIONAL_ID);
        AuditExtractor<Q, R> auditExtractor = (request, answer, requestAuditRecorder) ->
                requestAuditRecorder.addIfDenied(api, id.apply(request), (short) errorCode.applyAsInt(answer));
        audit.add(key, PRODUCE, auditExtractor);
    }

    private void produce(
            ProduceRequestData request, ProduceResponseData answer, RequestAuditRecorder requestAuditRecorder) {
        for (ProduceResponseData.TopicProduceResponse topic : answer.responses()) {
            short errorCode = firstError(topic.partitionResponses(), partition -> partition.errorCode());
            if (requestAuditRecorder.shouldRecord(WRITE_RECORDS, errorCode)) {
                requestAuditRecorder.add(WRITE_RECORDS, name(topic.name(), topic.topicId()), errorCode);
            }
        }
    }

    private void fetch(FetchRequestData request, FetchResponseData answer, RequestAuditRecorder requestAuditRecorder) {
        for (FetchResponseData.FetchableTopicResponse topic : answer.responses()) {
            short errorCode = firstError(topic.partitions(), partition -> partition.errorCode());
            if (requestAuditRecorder.shouldRecord(READ_RECORDS, errorCode)) {
                requestAuditRecorder.add(READ_RECORDS, name(topic.topic(), topic.topicId()), errorCode);
            }
        }
    }

    private String name(@Nullable String name, Uuid id) {
        return name != null && !name.isEmpty()
                ? name
                : cluster.image()
                        .topic(TopicIds.storageId(cluster.image(), id))
                        .map(TopicRegistration::name)
                        .orElseGet(id::toString);
    }
}
