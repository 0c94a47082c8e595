package io.millrace.kafka.api.audit;

import static io.millrace.security.access.Operation.ALTER;
import static io.millrace.security.access.Operation.CREATE;
import static io.millrace.security.access.Operation.DELETE;
import static io.millrace.security.access.ResourceKind.CLUSTER;
import static io.millrace.security.access.ResourceKind.TOPIC;
import static io.millrace.security.audit.Activity.CREATED;
import static io.millrace.security.audit.Activity.DELETED;
import static io.millrace.security.audit.Activity.UPDATED;
import static io.millrace.security.audit.AuditKind.MANAGEMENT;

import io.millrace.security.audit.AuditedApi;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Extracts audit events for changes to topics and partition placement. Stateless. */
final class TopicAuditExtractors {
    private static final AuditedApi CREATE_TOPICS =
            new AuditedApi(MANAGEMENT, CREATED, ApiKeys.CREATE_TOPICS.name, CREATE, TOPIC);
    private static final AuditedApi DELETE_TOPICS =
            new AuditedApi(MANAGEMENT, DELETED, ApiKeys.DELETE_TOPICS.name, DELETE, TOPIC);
    private static final AuditedApi CREATE_PARTITIONS =
            new AuditedApi(MANAGEMENT, UPDATED, ApiKeys.CREATE_PARTITIONS.name, ALTER, TOPIC);
    private static final AuditedApi DELETE_RECORDS =
            new AuditedApi(MANAGEMENT, DELETED, ApiKeys.DELETE_RECORDS.name, DELETE, TOPIC);
    private static final AuditedApi REASSIGN = ofCluster(ApiKeys.ALTER_PARTITION_REASSIGNMENTS);
    private static final AuditedApi MOVE = ofCluster(ApiKeys.ALTER_REPLICA_LOG_DIRS);
    private static final AuditedApi ELECT = ofCluster(ApiKeys.ELECT_LEADERS);

    private TopicAuditExtractors() {}

    /** An API that acts on a topic but requires a cluster permission. */
    private static AuditedApi ofCluster(ApiKeys key) {
        return new AuditedApi(MANAGEMENT, UPDATED, key.name, ALTER, CLUSTER, "topic");
    }

    static void addTo(RequestAudit audit) {
        audit.add(ApiKeys.CREATE_TOPICS, MANAGEMENT, TopicAuditExtractors::create);
        audit.add(ApiKeys.DELETE_TOPICS, MANAGEMENT, TopicAuditExtractors::delete);
        audit.add(ApiKeys.CREATE_PARTITIONS, MANAGEMENT, TopicAuditExtractors::createPartitions);
        audit.add(ApiKeys.DELETE_RECORDS, MANAGEMENT, TopicAuditExtractors::deleteRecords);
        audit.add(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, MANAGEMENT, TopicAuditExtractors::reassign);
        audit.add(ApiKeys.ALTER_REPLICA_LOG_DIRS, MANAGEMENT, TopicAuditExtractors::move);
        audit.add(ApiKeys.ELECT_LEADERS, MANAGEMENT, TopicAuditExtractors::elect);
    }

    private static void create(
            CreateTopicsRequestData request,
            CreateTopicsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        if (!request.validateOnly()) {
            answer.topics().forEach(topic -> requestAuditRecorder.add(CREATE_TOPICS, topic.name(), topic.errorCode()));
        }
    }

    private static void delete(
            DeleteTopicsRequestData request,
            DeleteTopicsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        answer.responses()
                .forEach(topic -> requestAuditRecorder.add(
                        DELETE_TOPICS,
                        topic.name() == null ? topic.topicId().toString() : topic.name(),
                        topic.errorCode()));
    }

    private static void createPartitions(
            CreatePartitionsRequestData request,
            CreatePartitionsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        if (!request.validateOnly()) {
            answer.results()
                    .forEach(topic -> requestAuditRecorder.add(
                            CREATE_PARTITIONS,
                            topic.name(),
                            topic.errorCode(),
                            "partitions=" + count(request, topic.name())));
        }
    }

    private static int count(CreatePartitionsRequestData request, String name) {
        CreatePartitionsRequestData.CreatePartitionsTopic wanted =
                request.topics().find(name);
        return wanted == null ? 0 : wanted.count();
    }

    private static void deleteRecords(
            DeleteRecordsRequestData request,
            DeleteRecordsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        answer.topics()
                .forEach(topic -> requestAuditRecorder.add(
                        DELETE_RECORDS,
                        topic.name(),
                        firstError(topic.partitions(), partition -> partition.errorCode())));
    }

    private static void reassign(
            AlterPartitionReassignmentsRequestData request,
            AlterPartitionReassignmentsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        if (answer.errorCode() != 0) {
            request.topics().forEach(topic -> requestAuditRecorder.add(REASSIGN, topic.name(), answer.errorCode()));
            return;
        }
        answer.responses()
                .forEach(topic -> requestAuditRecorder.add(
                        REASSIGN, topic.name(), firstError(topic.partitions(), partition -> partition.errorCode())));
    }

    private static void move(
            AlterReplicaLogDirsRequestData request,
            AlterReplicaLogDirsResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        answer.results()
                .forEach(topic -> requestAuditRecorder.add(
                        MOVE, topic.topicName(), firstError(topic.partitions(), partition -> partition.errorCode())));
    }

    private static void elect(
            ElectLeadersRequestData request,
            ElectLeadersResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        if (answer.errorCode() != 0) {
            requestAuditRecorder.add(ELECT, "", answer.errorCode());
            return;
        }
        answer.replicaElectionResults()
                .forEach(topic -> requestAuditRecorder.add(
                        ELECT, topic.topic(), firstError(topic.partitionResult(), partition -> partition.errorCode())));
    }

    /** Returns the first error among the entries of a response. */
    static <T> short firstError(Iterable<T> parts, ToIntFunction<T> errorCode) {
        for (T part : parts) {
            int code = errorCode.applyAsInt(part);
            if (code != 0) {
                return (short) code;
            }
        }
        return 0;
    }
}
