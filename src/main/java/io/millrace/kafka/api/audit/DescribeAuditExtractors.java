package io.millrace.kafka.api.audit;

import static io.millrace.kafka.api.audit.TopicAuditExtractors.firstError;
import static io.millrace.security.access.ResourceKind.CLUSTER;
import static io.millrace.security.access.ResourceKind.GROUP;
import static io.millrace.security.access.ResourceKind.TOPIC;
import static io.millrace.security.access.ResourceKind.TRANSACTIONAL_ID;
import static io.millrace.security.audit.AuditKind.DESCRIBE;

import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.Activity;
import io.millrace.security.audit.AuditedApi;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Extracts audit events for requests that change nothing and read no records. Stateless. */
final class DescribeAuditExtractors {
    private static final AuditedApi METADATA = api(ApiKeys.METADATA, Operation.DESCRIBE, TOPIC);
    private static final AuditedApi OFFSET_FETCH = api(ApiKeys.OFFSET_FETCH, Operation.DESCRIBE, GROUP);
    private static final AuditedApi COORDINATOR = api(ApiKeys.FIND_COORDINATOR, Operation.DESCRIBE, GROUP);

    private DescribeAuditExtractors() {}

    private static AuditedApi api(ApiKeys key, Operation right, ResourceKind on) {
        return new AuditedApi(DESCRIBE, Activity.READ, key.name, right, on);
    }

    static void addTo(RequestAudit audit) {
        audit.add(ApiKeys.METADATA, DESCRIBE, DescribeAuditExtractors::metadata);
        audit.add(ApiKeys.OFFSET_FETCH, DESCRIBE, DescribeAuditExtractors::offsetFetch);
        audit.add(ApiKeys.FIND_COORDINATOR, DESCRIBE, DescribeAuditExtractors::coordinator);
        addTopics(audit);
        addGroups(audit);
        addCluster(audit);
    }

    private static void addTopics(RequestAudit audit) {
        addPerResource(
                audit,
                ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                TOPIC,
                DescribeTopicPartitionsResponseData::topics,
                topic -> topic.name(),
                topic -> topic.errorCode());
        addPerResource(
                audit,
                ApiKeys.LIST_OFFSETS,
                TOPIC,
                ListOffsetsResponseData::topics,
                topic -> topic.name(),
                topic -> firstError(topic.partitions(), partition -> partition.errorCode()));
        addPerResource(
                audit,
                ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                TOPIC,
                OffsetForLeaderEpochResponseData::topics,
                topic -> topic.topic(),
                topic -> firstError(topic.partitions(), partition -> partition.errorCode()));
        addPerResource(
                audit,
                ApiKeys.DESCRIBE_PRODUCERS,
                TOPIC,
                DescribeProducersResponseData::topics,
                topic -> topic.name(),
                topic -> firstError(topic.partitions(), partition -> partition.errorCode()));
    }

    private static void addGroups(RequestAudit audit) {
        addPerResource(
                audit,
                ApiKeys.DESCRIBE_GROUPS,
                GROUP,
                DescribeGroupsResponseData::groups,
                group -> group.groupId(),
                group -> group.errorCode());
        addPerResource(
                audit,
                ApiKeys.CONSUMER_GROUP_DESCRIBE,
                GROUP,
                ConsumerGroupDescribeResponseData::groups,
                group -> group.groupId(),
                group -> group.errorCode());
        addPerResource(
                audit,
                ApiKeys.SHARE_GROUP_DESCRIBE,
                GROUP,
                ShareGroupDescribeResponseData::groups,
                group -> group.groupId(),
                group -> group.errorCode());
        addPerResource(
                audit,
                ApiKeys.STREAMS_GROUP_DESCRIBE,
                GROUP,
                StreamsGroupDescribeResponseData::groups,
                group -> group.groupId(),
                group -> group.errorCode());
        addPerResource(
                audit,
                ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS,
                GROUP,
                DescribeShareGroupOffsetsResponseData::groups,
                group -> group.groupId(),
                group -> group.errorCode());
        addPerResource(
                audit,
                ApiKeys.DESCRIBE_TRANSACTIONS,
                TRANSACTIONAL_ID,
                DescribeTransactionsResponseData::transactionStates,
                transaction -> transaction.transactionalId(),
                transaction -> transaction.errorCode());
    }

    private static void addCluster(RequestAudit audit) {
        addClusterLevel(audit, ApiKeys.DESCRIBE_CLUSTER, DescribeClusterResponseData::errorCode);
        addClusterLevel(audit, ApiKeys.LIST_GROUPS, ListGroupsResponseData::errorCode);
        addClusterLevel(audit, ApiKeys.LIST_TRANSACTIONS, ListTransactionsResponseData::errorCode);
        addClusterLevel(audit, ApiKeys.LIST_CONFIG_RESOURCES, ListConfigResourcesResponseData::errorCode);
        addClusterLevel(audit, ApiKeys.LIST_PARTITION_REASSIGNMENTS, ListPartitionReassignmentsResponseData::errorCode);
        addClusterLevel(audit, ApiKeys.DESCRIBE_ACLS, DescribeAclsResponseData::errorCode);
        addClusterLevel(audit, ApiKeys.DESCRIBE_CLIENT_QUOTAS, DescribeClientQuotasResponseData::errorCode);
        addClusterLevel(
                audit, ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, DescribeUserScramCredentialsResponseData::errorCode);
        addClusterLevel(audit, ApiKeys.DESCRIBE_DELEGATION_TOKEN, DescribeDelegationTokenResponseData::errorCode);
        addClusterLevel(audit, ApiKeys.DESCRIBE_LOG_DIRS, DescribeLogDirsResponseData::errorCode);
        addClusterLevel(audit, ApiKeys.DESCRIBE_QUORUM, DescribeQuorumResponseData::errorCode);
        addClusterLevel(
                audit,
                ApiKeys.DESCRIBE_CONFIGS,
                (DescribeConfigsResponseData answer) -> firstError(answer.results(), resource -> resource.errorCode()));
    }

    /** Registers an API whose response has an entry for each requested resource. */
    private static <Q extends ApiMessage, R extends ApiMessage, P> void addPerResource(
            RequestAudit audit,
            ApiKeys key,
            ResourceKind on,
            Function<R, Iterable<P>> parts,
            Function<P, @Nullable String> name,
            ToIntFunction<P> errorCode) {
        AuditedApi api = api(key, Operation.DESCRIBE, on);
        AuditExtractor<Q, R> auditExtractor = (request, answer, requestAuditRecorder) -> parts.apply(answer)
                .forEach(part -> requestAuditRecorder.add(api, name.apply(part), (short) errorCode.applyAsInt(part)));
        audit.add(key, DESCRIBE, auditExtractor);
    }

    /** Registers a cluster-level API. */
    private static <Q extends ApiMessage, R extends ApiMessage> void addClusterLevel(
            RequestAudit audit, ApiKeys key, ToIntFunction<R> errorCode) {
        AuditedApi api = api(key, Operation.DESCRIBE, CLUSTER);
        AuditExtractor<Q, R> auditExtractor = (request, answer, requestAuditRecorder) ->
                requestAuditRecorder.add(api, "", (short) errorCode.applyAsInt(answer));
        audit.add(key, DESCRIBE, auditExtractor);
    }

    /** A request for all topics returns those that the caller may describe, and counts as one event. */
    private static void metadata(
            MetadataRequestData request, MetadataResponseData answer, RequestAuditRecorder requestAuditRecorder) {
        if (request.topics() == null) {
            requestAuditRecorder.add(METADATA, "", (short) 0);
        } else {
            answer.topics().forEach(topic -> requestAuditRecorder.add(METADATA, topic.name(), topic.errorCode()));
        }
    }

    private static void offsetFetch(
            OffsetFetchRequestData request, OffsetFetchResponseData answer, RequestAuditRecorder requestAuditRecorder) {
        if (answer.groups().isEmpty()) {
            requestAuditRecorder.add(OFFSET_FETCH, request.groupId(), answer.errorCode());
        } else {
            answer.groups()
                    .forEach(group -> requestAuditRecorder.add(OFFSET_FETCH, group.groupId(), group.errorCode()));
        }
    }

    private static void coordinator(
            FindCoordinatorRequestData request,
            FindCoordinatorResponseData answer,
            RequestAuditRecorder requestAuditRecorder) {
        if (answer.coordinators().isEmpty()) {
            requestAuditRecorder.add(COORDINATOR, request.key(), answer.errorCode());
        } else {
            answer.coordinators()
                    .forEach(found -> requestAuditRecorder.add(COORDINATOR, found.key(), found.errorCode()));
        }
    }
}
