package io.millrace.kafka.api.data;

import static io.millrace.security.access.Operation.WRITE;
import static io.millrace.security.access.ResourceKind.TOPIC;
import static io.millrace.security.access.ResourceKind.TRANSACTIONAL_ID;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.TopicIds;
import io.millrace.metadata.ClusterView;
import io.millrace.monitoring.clients.ClientActivity;
import io.millrace.partition.service.AppendCommand;
import io.millrace.partition.service.AppendReply;
import io.millrace.partition.service.ProduceService;
import io.millrace.partition.service.TransactionScope;
import io.millrace.security.access.Access;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Produce (key 0), versions 3-13: v5 adds the log start offset, v7 zstd (KIP-110), v8 an error message (KIP-467), v9 is
 * flexible, v10 adds the current leader (see {@link HintedProduceHandler}), v11 may return TRANSACTION_ABORTABLE, v12
 * adds partitions to the transaction implicitly (both KIP-890), v13 uses topic IDs (KIP-516).
 *
 * <p>With acks=0 there is no response, and an error closes the connection, which is the only signal such a producer can
 * see. An isolated broker closes the connection after its response: clients request metadata from the least loaded
 * broker, which would be this one for as long as it is isolated.
 *
 * <p>Differs from Kafka: errors carry a message in every version that allows one; null records are INVALID_RECORD,
 * where Kafka never responds; a duplicate partition is appended twice and gets two results. No client may write to
 * internal topics, whereas Kafka trusts the client ID {@code __admin_client}.
 */
final class ProduceHandler implements ApiHandler<ProduceRequestData, ProduceResponseData> {
    private static final short ABORTABLE_SINCE = 11;
    private static final short ADDS_PARTITIONS_SINCE = 12;
    private static final short TOPIC_IDS_SINCE = 13;
    private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

    private static final OperationError UNAUTHORIZED = new OperationError(
            OperationError.Reason.TOPIC_NOT_ALLOWED, "The client is not authorized to write to this topic.");

    private final ProduceService service;
    private final ClusterView cluster;

    ProduceHandler(ProduceService service, ClusterView cluster) {
        this.service = service;
        this.cluster = cluster;
    }

    @Override
    public Future<ProduceResponseData> handle(RequestContext context, ProduceRequestData request) {
        if (request.acks() == 0) {
            context.suppressResponse();
        }
        boolean transactional = request.transactionalId() != null;
        if (transactional && !context.isAuthorized(WRITE, TRANSACTIONAL_ID, request.transactionalId())) {
            return respond(context, request, rejectAll(request));
        }
        List<AppendCommand> commands = new ArrayList<>();
        List<Optional<OperationError>> refusals = new ArrayList<>();
        for (TopicProduceData topic : request.topicData()) {
            boolean allowed = mayWrite(context, topic);
            for (PartitionProduceData partition : topic.partitionData()) {
                ByteBuffer records = recordsOf(partition);
                if (!transactional && ProducedRecords.isTransactional(records)) {
                    return respond(context, request, rejectAll(request));
                }
                Optional<OperationError> refusal =
                        allowed ? rejection(context.apiVersion(), topic, records) : Optional.of(UNAUTHORIZED);
                refusals.add(refusal);
                if (refusal.isEmpty()) {
                    // The image that replaces this ID may be published before the service looks the partition up.
                    commands.add(new AppendCommand(
                            TopicIds.storageId(cluster.newestImage(), topic.topicId()),
                            topic.name(),
                            partition.index(),
                            records));
                }
            }
        }
        return service.append(commands, scope(context, request), request.acks(), request.timeoutMs())
                .compose(outcomes -> {
                    IsolatedBroker.redirectIfRejected(context, outcomes);
                    context.throttle(service.throttleTimeMs(commands));
                    return respond(context, request, response(context, request, refusals, outcomes));
                });
    }

    /**
     * Authorizes by topic name; an unknown ID is left for the service to reject. As in Kafka, a producer that may no
     * longer even describe the topic gets an authorization error. It would take an unknown ID for stale broker metadata
     * and retry for minutes.
     */
    private boolean mayWrite(RequestContext context, TopicProduceData topic) {
        if (Access.ALLOW_ALL.equals(context.access())) {
            return true;
        }
        if (context.apiVersion() < TOPIC_IDS_SINCE) {
            return context.isAuthorized(WRITE, TOPIC, topic.name());
        }
        return cluster.image()
                .topic(TopicIds.storageId(cluster.image(), topic.topicId()))
                .map(known -> context.isAuthorized(WRITE, TOPIC, known.name()))
                .orElse(true);
    }

    private static Optional<TransactionScope> scope(RequestContext context, ProduceRequestData request) {
        return Optional.ofNullable(request.transactionalId())
                .map(id -> new TransactionScope(id, context.apiVersion() >= ADDS_PARTITIONS_SINCE));
    }

    private static ByteBuffer recordsOf(PartitionProduceData partition) {
        return partition.records() instanceof MemoryRecords records ? records.buffer() : NO_RECORDS;
    }

    private static Optional<OperationError> rejection(short version, TopicProduceData topic, ByteBuffer records) {
        if (version >= TOPIC_IDS_SINCE && topic.topicId().equals(Uuid.ZERO_UUID)) {
            return Optional.of(new OperationError(OperationError.Reason.UNKNOWN_TOPIC_ID, "the topic ID is zero"));
        }
        return ProducedRecords.validationError(records, version);
    }

    private ProduceResponseData response(
            RequestContext context,
            ProduceRequestData request,
            List<Optional<OperationError>> refusals,
            List<Outcome<AppendReply>> outcomes) {
        Iterator<Optional<OperationError>> refusal = refusals.iterator();
        Iterator<Outcome<AppendReply>> outcome = outcomes.iterator();
        ProduceResponseData response = new ProduceResponseData();
        for (TopicProduceData topic : request.topicData()) {
            List<PartitionProduceResponse> partitions =
                    new ArrayList<>(topic.partitionData().size());
            long writtenBytes = 0;
            for (PartitionProduceData partition : topic.partitionData()) {
                Optional<OperationError> refused = refusal.next();
                PartitionProduceResponse result = refused.isPresent()
                        ? rejected(partition.index(), refused.get())
                        : withLogStart(
                                request,
                                topic,
                                partitionResponse(context.apiVersion(), partition.index(), outcome.next()));
                partitions.add(result);
                writtenBytes += result.errorCode() == Errors.NONE.code()
                        ? partition.records().sizeInBytes()
                        : 0;
            }
            ClientActivity client = context.activity();
            if (client != null) {
                client.onProduce(context.apiVersion() < TOPIC_IDS_SINCE ? topic.name() : topic.topicId(), writtenBytes);
            }
            response.responses()
                    .add(new TopicProduceResponse()
                            .setName(topic.name())
                            .setTopicId(topic.topicId())
                            .setPartitionResponses(partitions));
        }
        return response;
    }

    /** As in Kafka, an error has the log start offset if the log rejected the batch for its content or its producer. */
    private PartitionProduceResponse withLogStart(
            ProduceRequestData request, TopicProduceData topic, PartitionProduceResponse result) {
        boolean fromLog = result.errorCode() != Errors.NONE.code()
                && switch (Errors.forCode(result.errorCode())) {
                    case INVALID_RECORD, INVALID_TIMESTAMP, OUT_OF_ORDER_SEQUENCE_NUMBER -> true;
                    case INVALID_PRODUCER_EPOCH -> request.transactionalId() == null;
                    default -> false;
                };
        return fromLog
                ? result.setLogStartOffset(service.logStartOffset(
                        TopicIds.storageId(cluster.image(), topic.topicId()), topic.name(), result.index()))
                : result;
    }

    private static PartitionProduceResponse partitionResponse(
            short version, int partition, Outcome<AppendReply> outcome) {
        if (outcome instanceof Outcome.Refused<AppendReply> refused) {
            OperationError operationError = refused.error();
            // Without a log start offset, the Java client retries UNKNOWN_PRODUCER_ID with the same epoch until it
            // times out.
            return error(partition, errorForVersion(version, operationError))
                    .setLogStartOffset(operationError.reason() == OperationError.Reason.UNKNOWN_PRODUCER_ID ? 0 : -1)
                    .setErrorMessage(operationError.message())
                    .setRecordErrors(operationError.recordErrors().stream()
                            .map(fault -> new BatchIndexAndErrorMessage()
                                    .setBatchIndex(fault.index())
                                    .setBatchIndexErrorMessage(fault.message()))
                            .toList());
        }
        AppendReply reply = outcome.orElseThrow();
        return new PartitionProduceResponse()
                .setIndex(partition)
                .setBaseOffset(reply.baseOffset())
                .setLogAppendTimeMs(reply.logAppendTimeMs())
                .setLogStartOffset(reply.logStartOffset());
    }

    /** Maps transaction errors that older clients would treat as fatal. */
    private static Errors errorForVersion(short version, OperationError operationError) {
        boolean known = switch (operationError.reason()) {
            case TRANSACTION_ABORTABLE -> version >= ABORTABLE_SINCE;
            case CONCURRENT_TRANSACTIONS -> version >= ADDS_PARTITIONS_SINCE;
            default -> true;
        };
        if (known) {
            return ErrorCodes.of(operationError.reason());
        }
        return operationError.reason() == OperationError.Reason.TRANSACTION_ABORTABLE
                ? Errors.INVALID_TXN_STATE
                : Errors.NOT_ENOUGH_REPLICAS;
    }

    private static PartitionProduceResponse rejected(int partition, OperationError operationError) {
        return error(partition, ErrorCodes.of(operationError.reason())).setErrorMessage(operationError.message());
    }

    private static PartitionProduceResponse error(int partition, Errors error) {
        return new PartitionProduceResponse()
                .setIndex(partition)
                .setErrorCode(error.code())
                .setBaseOffset(-1)
                .setLogStartOffset(-1);
    }

    /**
     * Rejects all partitions, because the caller is not authorized for the transaction or sent transactional records
     * without a transactional ID.
     */
    private static ProduceResponseData rejectAll(ProduceRequestData request) {
        ProduceResponseData response = new ProduceResponseData();
        for (TopicProduceData topic : request.topicData()) {
            response.responses()
                    .add(new TopicProduceResponse()
                            .setName(topic.name())
                            .setTopicId(topic.topicId())
                            .setPartitionResponses(topic.partitionData().stream()
                                    .map(partition ->
                                            error(partition.index(), Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED))
                                    .toList()));
        }
        return response;
    }

    private static Future<ProduceResponseData> respond(
            RequestContext context, ProduceRequestData request, ProduceResponseData response) {
        if (request.acks() == 0) {
            firstError(response).ifPresent(context::closeConnection);
        }
        return Future.succeededFuture(response);
    }

    private static Optional<String> firstError(ProduceResponseData response) {
        for (TopicProduceResponse topic : response.responses()) {
            for (PartitionProduceResponse partition : topic.partitionResponses()) {
                if (partition.errorCode() != Errors.NONE.code()) {
                    return Optional.of("produce request with acks=0 to " + topic.name() + "-" + partition.index()
                            + " failed: " + Errors.forCode(partition.errorCode()) + ", " + partition.errorMessage());
                }
            }
        }
        return Optional.empty();
    }
}
